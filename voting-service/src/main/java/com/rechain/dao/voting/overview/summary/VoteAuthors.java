package com.rechain.dao.voting.overview.summary;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.voting.box.proposal.ProposalTitlesClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Caches the authors of published proposals. An author never changes, so nothing invalidates this
 * cache. It is not a {@code TieredCache}, which would make one call per miss.
 */
@ApplicationScoped
public class VoteAuthors {
    private static final int MAX_PROPOSALS = 50_000;

    private final Cache<UUID, UUID> authors =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_PROPOSALS).build();
    private final ProposalTitlesClient proposals;

    VoteAuthors(ProposalTitlesClient proposals) {
        this.proposals = proposals;
    }

    /** Authors by proposal. While proposal-service is down, only cached ones are returned. */
    Map<UUID, UUID> find(List<UUID> proposalIds) {
        return authors.getAll(proposalIds, missing -> proposals.authors(List.copyOf(missing)));
    }

    Optional<UUID> findInMemory(UUID proposalId) {
        return Optional.ofNullable(authors.getIfPresent(proposalId));
    }
}
