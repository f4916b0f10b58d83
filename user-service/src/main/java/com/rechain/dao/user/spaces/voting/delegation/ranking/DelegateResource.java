package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.voting.delegation.ScopeView;
import io.quarkus.arc.All;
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
import java.util.List;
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
@Problems("not-found: no space that I may see")
public class DelegateResource {
    private final SpaceReads spaces;
    private final CurrentCaller caller;
    private final List<Delegates> delegates;

    DelegateResource(SpaceReads spaces, CurrentCaller caller, @All List<Delegates> delegates) {
        this.spaces = spaces;
        this.caller = caller;
        this.delegates = delegates;
    }

    @GET
    @Path("/{idOrSlug}/delegates")
    @Operation(operationId = "listDelegates", summary = "The delegates who receive the most weight")
    @APIResponseSchema(DelegateList.class)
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
        SpaceView space = spaces.require(idOrSlug, caller.userId());
        Delegates ofSpace = space.kind().select(delegates);
        return Response.ok(new DelegateList(ofSpace.top(space, proposalId, label, limit))).build();
    }

    @GET
    @Path("/{idOrSlug}/delegates/{userId}")
    @Operation(
            operationId = "getDelegate",
            summary = "The weight that one delegate receives",
            description =
                    "Counts the delegations for the whole space. Without any, the numbers are 0.")
    @APIResponseSchema(DelegateView.class)
    public Response delegate(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("userId") UUID userId) {
        SpaceView space = spaces.require(idOrSlug, caller.userId());
        return Response.ok(space.kind().select(delegates).find(space, userId)).build();
    }
}
