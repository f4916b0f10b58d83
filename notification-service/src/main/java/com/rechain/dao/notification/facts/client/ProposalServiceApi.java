package com.rechain.dao.notification.facts.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The internal API of proposal-service, as far as this service uses it. */
@Path("/internal/v1/votes")
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface ProposalServiceApi {
    /** The published ones of up to 100 proposals. */
    @GET
    VotesResponse votes(@QueryParam("id") List<String> proposalIds);

    /**
     * Votes that are running, by id, from the one after {@code after}. A page with fewer than
     * {@code limit} is the last one.
     */
    @GET
    @Path("/running")
    VotesResponse running(
            @QueryParam("after") @Nullable UUID after, @QueryParam("limit") int limit);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** Some votes. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record VotesResponse(List<VoteResponse> votes) {}

    /** A published proposal, with the times of its vote. What has not happened is null. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record VoteResponse(
            UUID proposalId,
            UUID spaceId,
            UUID authorId,
            long number,
            String title,
            @Nullable Instant startedAt,
            Instant endsAt,
            @Nullable Instant concludedAt,
            @Nullable Instant canceledAt) {}
}
