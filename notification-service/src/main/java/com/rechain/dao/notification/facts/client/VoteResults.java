package com.rechain.dao.notification.facts.client;

import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Asks voting-service for results. It throws if there is no response: the mails wait. */
@ApplicationScoped
public class VoteResults {
    private final VotingServiceApi votes;

    VoteResults(@RestClient VotingServiceApi votes) {
        this.votes = votes;
    }

    /** The certified result; empty if there is none, or if voting-service is too old to tell. */
    public Optional<ResultResponse> find(UUID proposalId) {
        try {
            return Optional.of(votes.result(proposalId));
        } catch (NotFoundException _) {
            return Optional.empty();
        }
    }
}
