package com.rechain.dao.user.operator;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.shared.audit.AuditEntry;
import com.rechain.dao.user.shared.audit.AuditFilter;
import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.shared.web.EnumParameters;
import com.rechain.dao.user.shared.web.Instants;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows the audit log to operators over HTTP. */
@Path("/api/v1/operator/audit-log")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class AuditLogResource {
    private final AuditLog log;
    private final OperatorAccess access;

    AuditLogResource(AuditLog log, OperatorAccess access) {
        this.log = log;
        this.access = access;
    }

    /** The form of a page of entries, for the OpenAPI document. */
    @Schema(name = "PageAuditEntry")
    record AuditPage(List<AuditEntry> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listAuditEntries",
            summary = "What operators did, and who got which role in a space, newest first",
            description = "For operators. Entries are never changed, and deleted after 180 days.")
    @APIResponseSchema(value = AuditPage.class, responseDescription = "One page")
    @Problems("forbidden: I am not an operator")
    public Response list(
            @Parameter(description = "Only what this person did") @QueryParam("actorId")
                    @Nullable UUID actorId,
            @Parameter(description = "Only what is about this account") @QueryParam("userId")
                    @Nullable UUID userId,
            @Parameter(description = "Only what is about this space") @QueryParam("spaceId")
                    @Nullable UUID spaceId,
            @Parameter(schema = @Schema(implementation = AuditKind.class)) @QueryParam("kind")
                    @Nullable String kind,
            @Parameter(
                            description = "The earliest time, inclusive",
                            example = "2026-12-24T18:00:00Z")
                    @QueryParam("from")
                    @Nullable String from,
            @Parameter(description = "The latest time, exclusive", example = "2026-12-25T18:00:00Z")
                    @QueryParam("until")
                    @Nullable String until,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        access.require();
        AuditFilter filter =
                new AuditFilter(
                        actorId,
                        userId,
                        spaceId,
                        EnumParameters.of("kind", kind, AuditKind.values()),
                        instant("from", from),
                        instant("until", until));
        return Ok.privateNoStore(log.list(filter, PageLimit.of(limit), cursor));
    }

    private static @Nullable Instant instant(String name, @Nullable String text) {
        return text == null ? null : Instants.parse(name, text);
    }
}
