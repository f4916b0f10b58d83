package com.rechain.dao.user.spaces.members.invitation.takeover;

import com.rechain.dao.platform.domain.proposalservice.UnderWayApi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;

/** Asks proposal-service which votes and meetings are running in a space. */
@ApplicationScoped
class RunningVotesClient {
    private static final Logger LOG = Logger.getLogger(RunningVotesClient.class);

    private final UnderWayApi proposals;

    RunningVotesClient(@RestClient UnderWayApi proposals) {
        this.proposals = proposals;
    }

    /** The running votes and meetings of a space; empty if proposal-service does not answer. */
    Optional<UnderWayApi.UnderWay> in(UUID spaceId) {
        try {
            return Optional.of(ask(spaceId));
        } catch (ProcessingException | WebApplicationException | TimeoutException e) {
            LOG.warnf("Failed to ask proposal-service for running votes; a takeover waits: %s", e);
            return Optional.empty();
        }
    }

    /**
     * Retries, because several pooled connections may be stale. Not private, so that the
     * interceptors apply.
     */
    @Timeout(2_000)
    @Retry(maxRetries = 4, jitter = 0, maxDuration = 2_000, retryOn = ProcessingException.class)
    UnderWayApi.UnderWay ask(UUID spaceId) {
        return proposals.underWay(spaceId);
    }
}
