package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Method.Handling;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All ballots with the same ranking. From round to round they move to the next option that is still
 * in.
 */
final class TransferableBallot {

    /** Where the ballots are: with an option, or out of the count. */
    enum TransferOutcome {
        WITH_OPTION,
        EXHAUSTED,
        OVERVOTED,
        REPEATED,
        SKIPPED
    }

    private final List<SortedSet<Integer>> ranks;
    private final BigInteger weight;
    private final Set<Integer> passed = new TreeSet<>();
    private int nextRank;
    private int emptyRanksInARow;
    private int option;

    TransferableBallot(Choice.Ranking ranking, BigInteger weight) {
        this.ranks = ranking.ranks();
        this.weight = weight;
    }

    BigInteger weight() {
        return weight;
    }

    /** The option that these ballots currently count for. */
    int option() {
        return option;
    }

    /** Moves to the next ranked option in {@code continuing}, or returns why there is none. */
    TransferOutcome advance(Set<Integer> continuing, Method.Marks rules) {
        while (nextRank < ranks.size()) {
            SortedSet<Integer> rank = ranks.get(nextRank++);
            if (rank.isEmpty()) {
                emptyRanksInARow++;
                continue;
            }
            TransferOutcome stop = stopAt(rank, rules);
            if (stop != null) {
                return stop;
            }
            emptyRanksInARow = 0;
            passed.addAll(rank);
            if (rank.size() == 1 && continuing.contains(rank.first())) {
                option = rank.first();
                return TransferOutcome.WITH_OPTION;
            }
        }
        return TransferOutcome.EXHAUSTED;
    }

    private @Nullable TransferOutcome stopAt(SortedSet<Integer> rank, Method.Marks rules) {
        if (emptyRanksInARow > rules.skippedRanks()) {
            return TransferOutcome.SKIPPED;
        }
        if (rules.duplicate() == Handling.EXHAUST && rank.stream().anyMatch(passed::contains)) {
            return TransferOutcome.REPEATED;
        }
        if (rules.overvote() == Handling.EXHAUST && rank.size() > 1) {
            return TransferOutcome.OVERVOTED;
        }
        return null;
    }
}
