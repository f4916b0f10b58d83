package com.rechain.dao.user.spaces.delegation.ranking;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.delegation.ScopeView;
import com.rechain.dao.user.spaces.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.space.lookup.SpaceReads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists the delegates of a space over HTTP, by the weight that they receive. */
@Path("/api/v1/spaces")
@Tag(name = "delegations")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class DelegateResource {
    private final DelegateRankingCache rankings;
    private final SpaceReads spaces;
    private final CurrentCaller caller;

    DelegateResource(DelegateRankingCache rankings, SpaceReads spaces, CurrentCaller caller) {
        this.rankings = rankings;
        this.spaces = spaces;
        this.caller = caller;
    }

    @GET
    @Path("/{idOrSlug}/delegates")
    @Operation(operationId = "listDelegates", summary = "The delegates who receive the most weight")
    @APIResponseSchema(DelegateList.class)
    @Problems("not-found: no space that I may see")
    public Response delegates(
            @PathParam("idOrSlug") String idOrSlug,
            @Parameter(description = "For proposals with this label") @QueryParam("topic")
                    @Nullable String topic,
            @Parameter(description = "For this proposal") @QueryParam("proposalId")
                    @Nullable UUID proposalId,
            @QueryParam("limit")
                    @DefaultValue("50")
                    @Min(1)
                    @Max(DelegateRankingCache.MAX_DELEGATES)
                    int limit) {
        String label = topic == null ? null : ScopeView.label(topic);
        return spaces.visible(SpaceKey.parse(idOrSlug), caller.userId())
                .map(space -> rankings.top(space.id(), proposalId, label, limit))
                .map(items -> Response.ok(new DelegateList(items)).build())
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }
}
