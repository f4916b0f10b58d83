package com.rechain.dao.user.operator.space;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.operator.OperatorAccess;
import com.rechain.dao.user.operator.space.LimitsOutcome.Stale;
import com.rechain.dao.user.operator.space.LimitsOutcome.UnknownSpace;
import com.rechain.dao.user.shared.web.NotFound;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lets operators read and set the limits of a space over HTTP. */
@Path("/api/v1/operator/spaces/{spaceId}/limits")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: I am not an operator")
@Problems("not-found")
public class LimitsResource {
    private final LimitsService limits;
    private final OperatorAccess access;

    LimitsResource(LimitsService limits, OperatorAccess access) {
        this.limits = limits;
        this.access = access;
    }

    @GET
    @Operation(
            operationId = "getSpaceLimits",
            summary = "The limits of a space",
            description =
                    "For operators. The ETag names their version. Send it as If-Match to change them.")
    @APIResponseSchema(LimitsView.class)
    public Response limits(@PathParam("spaceId") UUID spaceId) {
        access.require();
        return limits.find(spaceId)
                .map(LimitsResource::ok)
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }

    @PUT
    @Operation(
            operationId = "setSpaceLimits",
            summary = "Set the limits of a space",
            description = "For operators. They hold from now on.")
    @APIResponseSchema(LimitsView.class)
    @Problems("precondition-failed: the limits have changed since they were read")
    @Problems("precondition-required: send If-Match")
    public Response set(
            @PathParam("spaceId") UUID spaceId,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull @Valid LimitsRequest request) {
        UUID operatorId = access.require();
        if (ifMatch == null || ifMatch.isBlank()) {
            return ProblemResponses.of(EntityTag.missing());
        }
        return switch (limits.set(operatorId, spaceId, ifMatch, request)) {
            case LimitsOutcome.Set(LimitsView set) -> ok(set);
            case Stale() -> ProblemResponses.of(EntityTag.stale());
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }

    private static Response ok(LimitsView limits) {
        return Response.ok(limits)
                .header(HttpHeaders.ETAG, new EntityTag(limits.version()).header())
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }
}
