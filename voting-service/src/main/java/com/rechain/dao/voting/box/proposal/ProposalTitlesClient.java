package com.rechain.dao.voting.box.proposal;

import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Fetches titles and authors that this service has not stored. A failed call returns an empty map;
 * the next list request tries again.
 */
@ApplicationScoped
public class ProposalTitlesClient {
    private final ProposalServiceApi proposals;

    ProposalTitlesClient(@RestClient ProposalServiceApi proposals) {
        this.proposals = proposals;
    }

    /** The titles of up to 100 proposals, as far as they are known. */
    @Timeout(800)
    @CircuitBreaker(requestVolumeThreshold = 20, failureRatio = 0.5, delay = 2_000)
    @Bulkhead(8)
    @Fallback(fallbackMethod = "none")
    public Map<UUID, String> titles(List<UUID> proposalIds) {
        return proposals.titles(proposalIds.stream().map(UUID::toString).toList()).titles();
    }

    /** The authors of up to 100 proposals, as far as they are known. */
    @Timeout(800)
    @CircuitBreaker(requestVolumeThreshold = 20, failureRatio = 0.5, delay = 2_000)
    @Bulkhead(8)
    @Fallback(fallbackMethod = "noAuthors")
    public Map<UUID, UUID> authors(List<UUID> proposalIds) {
        return Objects.requireNonNullElse(
                proposals.titles(proposalIds.stream().map(UUID::toString).toList()).authors(),
                Map.of());
    }

    Map<UUID, UUID> noAuthors(List<UUID> proposalIds, Throwable cause) {
        return Map.of();
    }

    Map<UUID, String> none(List<UUID> proposalIds, Throwable cause) {
        return Map.of();
    }
}
