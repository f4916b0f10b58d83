package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.store.Electorate;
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
import org.jspecify.annotations.Nullable;

/** Lists a vote's whole electorate, which notification-service notifies of the result. */
@Path("/internal/v1/proposals/{id}/voters")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalVoterResource {
    private final ElectorateReads electorates;
    private final VoterReads voters;

    InternalVoterResource(ElectorateReads electorates, VoterReads voters) {
        this.electorates = electorates;
        this.voters = voters;
    }

    @GET
    public Response voters(
            @PathParam("id") UUID proposalId,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") @DefaultValue("1000") @Min(1) @Max(5_000) int limit) {
        return electorates.find(proposalId).filter(Electorate::isReady).isPresent()
                ? Response.ok(voters.page(proposalId, after, limit)).build()
                : CacheableResponses.noProposal();
    }
}
