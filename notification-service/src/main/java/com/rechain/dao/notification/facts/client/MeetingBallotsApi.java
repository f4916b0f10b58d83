package com.rechain.dao.notification.facts.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The route of voting-service that lists the ballots of a meeting by member. */
@Path("/internal/v1/meetings/{meetingId}/ballots")
@RegisterRestClient(configKey = "voting-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface MeetingBallotsApi {
    /** Returns every ballot cast by or for the given members (up to 1,000). */
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    List<NamedBallot> ballots(@PathParam("meetingId") UUID meetingId, IdsRequest request);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /**
     * A ballot that carries a member's weight.
     *
     * @param way OWN, PAPER, URN (on paper, counted only in totals) or PROXY
     * @param holderId the proxy holder who cast it, if any
     * @param choice the choice as the tellers entered it; null unless the way is PAPER
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record NamedBallot(
            UUID proposalId,
            UUID voterId,
            String way,
            @Nullable UUID holderId,
            Instant castAt,
            @Nullable String choice) {}
}
