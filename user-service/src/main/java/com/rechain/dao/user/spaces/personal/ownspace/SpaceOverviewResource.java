package com.rechain.dao.user.spaces.personal.ownspace;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows a space, its settings and the caller's membership in one HTTP response. */
@Path("/api/v1/spaces/{idOrSlug}/overview")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
public class SpaceOverviewResource {
    private final CurrentCaller caller;
    private final SpaceOverviews overviews;
    private final ConditionalResponses responses;
    private final MemoryFirst memory;
    private final PageParts parts;

    SpaceOverviewResource(
            CurrentCaller caller,
            SpaceOverviews overviews,
            ConditionalResponses responses,
            MemoryFirst memory,
            PageParts parts) {
        this.parts = parts;
        this.memory = memory;
        this.responses = responses;
        this.overviews = overviews;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getSpaceOverview",
            summary = "A space with its settings and my membership")
    @APIResponseSchema(SpaceOverview.class)
    @APIResponse(responseCode = "304", description = "Unchanged: If-None-Match has its ETag")
    @Problems("not-found: no space that I may see")
    public CompletionStage<Response> overview(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        return memory.answer(() ->
                overviews
                        .find(SpaceKey.parse(idOrSlug), caller.userId())
                        .map(overview -> ok(overview, ifNoneMatch).build())
                        .orElseGet(() -> ProblemResponses.of(NotFound.space())));
    }

    private Response.ResponseBuilder ok(PreparedResponse overview, @Nullable String ifNoneMatch) {
        List<String> tags = PublicSpaceCache.sharedCacheTags(overview.scope());
        if (caller.userId().isEmpty()) {
            return responses.shared(overview, ifNoneMatch, tags);
        }
        parts.forCaller(
                Stream.concat(tags.stream(), Stream.of(WeightLedger.tag(overview.scope())))
                        .toList());
        return responses.personal(overview, ifNoneMatch);
    }
}
