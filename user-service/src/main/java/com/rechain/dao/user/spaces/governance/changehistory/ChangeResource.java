package com.rechain.dao.user.spaces.governance.changehistory;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.shared.web.EnumParameters;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the change log of a space to everyone who may see its members. */
@Path("/api/v1/spaces")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ChangeResource {
    private final ChangeReads changes;
    private final SpaceReads spaces;
    private final CurrentCaller caller;

    ChangeResource(ChangeReads changes, SpaceReads spaces, CurrentCaller caller) {
        this.changes = changes;
        this.spaces = spaces;
        this.caller = caller;
    }

    /** A page of the log, for the OpenAPI document only. */
    @Schema(name = "ChangeEntryPage")
    record EntryPage(List<ChangeView> items, @Nullable String nextCursor) {}

    @GET
    @Path("/{idOrSlug}/changes")
    @Operation(
            operationId = "listChanges",
            summary = "Who changed which weight, role or rule of a space, newest first")
    @APIResponseSchema(value = EntryPage.class, responseDescription = "One page")
    @Problems("not-found: no space that I may see")
    public Response changes(
            @PathParam("idOrSlug") String idOrSlug,
            @Parameter(schema = @Schema(implementation = ChangeKind.class)) @QueryParam("kind")
                    @Nullable String kind,
            @Parameter(description = "Only the weights and roles of this person")
                    @QueryParam("userId")
                    @Nullable UUID userId,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        ChangeKind wanted = EnumParameters.of("kind", kind, ChangeKind.values());
        UUID spaceId = spaces.require(idOrSlug, caller.userId()).id();
        ChangeReads.Filter filter = new ChangeReads.Filter(spaceId, wanted, userId);
        return Response.ok(changes.list(filter, size, cursor)).build();
    }
}
