package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.core.space.lookup.ShowcaseView;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the list of spaces that the start page shows. */
@Path("/api/v1/showcase")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ShowcaseResource {
    private final PublicSpaceCache cache;
    private final ConditionalResponses responses;

    ShowcaseResource(PublicSpaceCache cache, ConditionalResponses responses) {
        this.cache = cache;
        this.responses = responses;
    }

    @GET
    @Operation(
            operationId = "getShowcase",
            summary = "The spaces on the start page",
            description = "Up to six public spaces: the operator's choice, or else the largest.")
    @APIResponseSchema(ShowcaseView.class)
    @APIResponse(
            responseCode = "304",
            description = "Not changed since the version in If-None-Match")
    public Response showcase(@HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        return responses.shared(cache.showcase(), known, List.of(PublicSpaceCache.LIST)).build();
    }
}
