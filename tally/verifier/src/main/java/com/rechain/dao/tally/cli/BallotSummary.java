package com.rechain.dao.tally.cli;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.cli.ElectionMetadata.Ballot;
import java.math.BigDecimal;

/** Collects facts about an election file's ballots, from which default rules are chosen. */
final class BallotSummary {
    private Count total = Count.ZERO;
    private boolean hasEqualRanks;
    private boolean hasUnrated;
    private BigDecimal highestRating = BigDecimal.ZERO;

    void add(Ballot ballot, Count count) {
        total = total.plus(count);
        hasEqualRanks |= ballot.ranks().stream().anyMatch(rank -> rank.size() > 1);
        hasUnrated |= ballot.ratings().isEmpty() && !ballot.ranks().isEmpty();
        highestRating = ballot.ratings().values().stream().reduce(highestRating, BigDecimal::max);
    }

    Count total() {
        return total;
    }

    boolean hasEqualRanks() {
        return hasEqualRanks;
    }

    boolean isRated() {
        return !hasUnrated && highestRating.signum() > 0;
    }

    long highestRating() {
        return Math.max(1, highestRating.longValue());
    }
}
