package com.rechain.dao.voting.overview.summary;

import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** Summarizes the votes of a list for one reader. */
@ApplicationScoped
public class VoteSummaries {
    private final SharedSummaries shared;
    private final VotedFlagCache ballots;
    private final BoxAccess access;

    VoteSummaries(SharedSummaries shared, VotedFlagCache ballots, BoxAccess access) {
        this.shared = shared;
        this.ballots = ballots;
        this.access = access;
    }

    /**
     * The summaries, and the spaces of their votes.
     *
     * @param steadyUntil the time until which only an announced change can outdate them
     */
    record VisibleSummaries(List<VoteSummary> items, List<UUID> spaceIds, Instant steadyUntil) {}

    /**
     * The summaries of the votes that the user may see, for a caller that already knows in which of
     * them the user has {@code voted}.
     */
    public List<VoteSummary> of(List<UUID> ids, UUID userId, Set<UUID> voted) {
        return items(visible(ids, Optional.of(userId)), voted::contains);
    }

    /**
     * The summaries in the order of {@code ids}, without the votes that are unknown or that the
     * user may not see.
     *
     * @param withBallots whether to mark the votes in which the user has a ballot
     */
    VisibleSummaries find(List<UUID> ids, Optional<UUID> userId, boolean withBallots) {
        List<SharedSummaries.CachedSummary> votes = visible(ids, userId);
        List<UUID> found = votes.stream().map(vote -> vote.box().proposalId()).toList();
        return new VisibleSummaries(
                items(
                        votes,
                        userId.filter(_ -> withBallots)
                                .map(user -> ballots.hasVotedIn(user, found))
                                .orElse(_ -> false)),
                votes.stream().map(vote -> vote.box().spaceId()).distinct().toList(),
                votes.size() < ids.size()
                        ? Instant.EPOCH
                        : votes.stream()
                                .map(shared::steadyUntil)
                                .min(Instant::compareTo)
                                .orElseThrow());
    }

    private List<SharedSummaries.CachedSummary> visible(List<UUID> ids, Optional<UUID> userId) {
        Predicate<Box> maySee = access.seenBy(userId);
        return shared.find(ids).stream().filter(vote -> maySee.test(vote.box())).toList();
    }

    private static List<VoteSummary> items(
            List<SharedSummaries.CachedSummary> votes, Predicate<UUID> voted) {
        return votes.stream()
                .map(SharedSummaries.CachedSummary::summary)
                .map(summary -> voted.test(summary.proposalId()) ? summary.withBallot() : summary)
                .toList();
    }
}
