package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.user.shared.web.Instants;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.weight.Weight;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.UUID;

/**
 * Serves an account's weight immediately before an instant, from the primary. During an upgrade,
 * instances of the previous proposal-service release call it.
 */
@Path("/internal/v1/spaces/{spaceId}/weights/{userId}")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalWeightResource {
    private final ElectorateService electorates;
    private final SpaceService spaces;

    InternalWeightResource(ElectorateService electorates, SpaceService spaces) {
        this.electorates = electorates;
        this.spaces = spaces;
    }

    /** An account's voting weight; 0 if it was not a member. */
    public record WeightResponse(Weight weight) {}

    @GET
    public Response weight(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("userId") UUID userId,
            @QueryParam("before") @NotNull String before) {
        if (spaces.find(new SpaceKey.ById(spaceId)).isEmpty()) {
            return ProblemResponses.of(NotFound.space());
        }
        Instant instant = Instants.parse("before", before);
        Weight weight = electorates.weightBefore(spaceId, userId, instant);
        return Response.ok(new WeightResponse(weight)).build();
    }
}
