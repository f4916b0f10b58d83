package com.rechain.dao.voting.box.proposal;

import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.ServerErrorException;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Fetches a proposal whose event has not arrived here yet. A bulkhead keeps floods of made-up ids
 * away from proposal-service. If a call is rejected or fails, the proposal is unknown here until
 * its event arrives.
 */
@ApplicationScoped
public class ProposalServiceClient {
    private final ProposalServiceApi proposals;

    ProposalServiceClient(@RestClient ProposalServiceApi proposals) {
        this.proposals = proposals;
    }

    /** The published proposal; empty if it is a draft or does not exist. */
    @Timeout(800)
    @Retry(
            maxRetries = 2,
            delay = 50,
            jitter = 25,
            abortOn = CircuitBreakerOpenException.class,
            retryOn = {
                ProcessingException.class,
                ServerErrorException.class,
                TimeoutException.class
            })
    @CircuitBreaker(
            requestVolumeThreshold = 20,
            failureRatio = 0.5,
            delay = 2_000,
            failOn = {
                ProcessingException.class,
                ServerErrorException.class,
                TimeoutException.class
            })
    @Bulkhead(8)
    @Fallback(fallbackMethod = "unknown")
    public Optional<ProposalPublished> published(UUID proposalId) {
        try {
            return Optional.of(proposals.publication(proposalId));
        } catch (NotFoundException _) {
            return Optional.empty();
        }
    }

    Optional<ProposalPublished> unknown(UUID proposalId, Throwable cause) {
        return Optional.empty();
    }
}
