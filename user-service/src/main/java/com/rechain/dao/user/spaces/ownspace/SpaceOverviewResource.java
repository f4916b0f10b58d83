package com.rechain.dao.user.spaces.ownspace;

import com.rechain.dao.platform.auth.CurrentCaller;
import com.rechain.dao.platform.http.Caching;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.response.ConditionalResponses;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.space.lookup.SpaceKey;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows a space, its settings and the caller's membership in one HTTP response. */
@Path("/api/v1/spaces/{idOrSlug}/overview")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class SpaceOverviewResource {
    private final OwnSpacesReads reads;
    private final CurrentCaller caller;

    SpaceOverviewResource(OwnSpacesReads reads, CurrentCaller caller) {
        this.reads = reads;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getSpaceOverview",
            summary = "A space with its settings and my membership")
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = SpaceOverview.class)))
    @APIResponse(responseCode = "404", description = "not-found: no space that I may see")
    public Response overview(@PathParam("idOrSlug") String idOrSlug) {
        return reads.overview(SpaceKey.parse(idOrSlug), caller.userId())
                .map(this::ok)
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }

    private Response ok(SpaceOverview overview) {
        Response.ResponseBuilder ok = Response.ok(overview);
        if (caller.userId().isPresent()) {
            return ok.header(HttpHeaders.CACHE_CONTROL, Caching.FOR_THE_CALLER).build();
        }
        return ok.header(HttpHeaders.CACHE_CONTROL, Caching.FOR_EVERYONE)
                .header(
                        ConditionalResponses.CACHE_TAG,
                        String.join(",", PublicSpaceCache.sharedCacheTags(overview.space().id())))
                .build();
    }
}
