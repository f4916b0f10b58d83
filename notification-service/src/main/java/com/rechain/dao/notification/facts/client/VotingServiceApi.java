package com.rechain.dao.notification.facts.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The internal API of voting-service, as far as this service uses it. */
@Path("/internal/v1/proposals/{proposalId}")
@RegisterRestClient(configKey = "voting-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface VotingServiceApi {
    /**
     * Eligible voters without a ballot, sorted by id. {@code next} is null on the last page, and
     * otherwise the value of {@code after} for the next one.
     */
    @GET
    @Path("/missing-voters")
    VoterPage missingVoters(
            @PathParam("proposalId") UUID proposalId,
            @QueryParam("withRepresented") boolean withRepresented,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") int limit);

    /** Filters the ids to eligible voters without a ballot. */
    @POST
    @Path("/missing-voters")
    @Consumes(MediaType.APPLICATION_JSON)
    VoterPage missingAmong(
            @PathParam("proposalId") UUID proposalId,
            @QueryParam("withRepresented") boolean withRepresented,
            IdsRequest request);

    /**
     * All eligible voters, paged like {@link #missingVoters}; 404 until the electorate is frozen.
     */
    @GET
    @Path("/voters")
    VoterPage voters(
            @PathParam("proposalId") UUID proposalId,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") int limit);

    /** The turnout of a vote. 404 or 409 until voting begins. */
    @GET
    @Path("/turnout")
    TurnoutResponse turnout(@PathParam("proposalId") UUID proposalId);

    /** The certified result, or 404. */
    @GET
    @Path("/result")
    ResultResponse result(@PathParam("proposalId") UUID proposalId);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** One page of voters. An older release of voting-service sends no invitees. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record VoterPage(
            List<UUID> voters, @Nullable List<UnclaimedInvitee> invitees, @Nullable UUID next) {}

    /** An invitee who counts as a voter and has no account in the electorate. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record UnclaimedInvitee(UUID id, UUID invitationId) {}

    /** The number and weight of the eligible voters, and of the ballots cast so far. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record TurnoutResponse(long voters, String totalWeight, long ballots, String castWeight) {}

    /** A certified result, the rule that decided it, and how to display its weights and scores. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ResultResponse(
            String decidedBy,
            VoteResult result,
            @Nullable WeightScale weights,
            @Nullable WeightScale scores,
            @Nullable List<VoteResult.EmptySeats> emptySeats,
            @Nullable List<VoteResult.Ground> grounds) {}
}
