package com.rechain.dao.notification.facts.client;

import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Fetches results from voting-service. Throws if it does not respond; the mails are retried. */
@ApplicationScoped
public class VoteResults {
    private final VotingServiceApi votes;

    VoteResults(@RestClient VotingServiceApi votes) {
        this.votes = votes;
    }

    /** The certified result; empty if there is none, or if voting-service lacks the route. */
    public Optional<ResultResponse> find(UUID proposalId) {
        try {
            return Optional.of(votes.result(proposalId));
        } catch (NotFoundException _) {
            return Optional.empty();
        }
    }
}
