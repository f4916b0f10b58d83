package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.rules.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Validates the ballots of systems in which voters rank options. A ballot is a list of ranks, the
 * best first. A rank is the number of an option, or a list of several; {@code []} is a rank that is
 * left empty.
 */
record RankedBallotRules(
        boolean allowsPartial,
        boolean allowsSharedRanks,
        boolean allowsEmptyRanks,
        boolean allowsRepeats) {

    /** For systems that compare ranks: each option has one rank or none. */
    static RankedBallotRules of(boolean partial, boolean several) {
        return new RankedBallotRules(partial, several, false, false);
    }

    /** For systems that count in rounds and pass ballots on from rank to rank. */
    static RankedBallotRules of(Method.Marks marks) {
        return new RankedBallotRules(
                marks.partial(),
                marks.overvote() != Method.Handling.INVALID,
                marks.partial(),
                marks.duplicate() != Method.Handling.INVALID);
    }

    BallotCheck check(JsonNode choice, int options) {
        if (!choice.isArray()) {
            return BallotCheck.invalid(
                    "choice",
                    "ranking",
                    "A ranking is expected: a list of option numbers, the best first, such as [3,1,2].");
        }
        if (choice.size() > options) {
            return BallotCheck.invalid(
                    "choice",
                    "ranks",
                    "The ranking may have at most %d ranks, one for each option."
                            .formatted(options));
        }
        List<SortedSet<Integer>> ranks = new ArrayList<>();
        SortedSet<Integer> seen = new TreeSet<>();
        for (JsonNode rank : choice) {
            SortedSet<Integer> named = new TreeSet<>();
            BallotCheck broken =
                    OptionNumberRules.addEach(
                            rank.isArray() ? rank : List.of(rank), options, named);
            if (broken == null) {
                broken = checkRank(named, seen);
            }
            if (broken != null) {
                return broken;
            }
            seen.addAll(named);
            ranks.add(named);
        }
        return checkAll(ranks, seen, options);
    }

    private @Nullable BallotCheck checkRank(SortedSet<Integer> named, SortedSet<Integer> seen) {
        if (named.isEmpty() && !allowsEmptyRanks) {
            return BallotCheck.invalid(
                    "choice", "empty-rank", "A rank is empty. Each rank needs an option.");
        }
        if (named.size() > 1 && !allowsSharedRanks) {
            return BallotCheck.invalid(
                    "choice",
                    "one-per-rank",
                    "A rank has several options. The rules of this vote allow only one.");
        }
        for (int index : named) {
            if (seen.contains(index) && !allowsRepeats) {
                return OptionNumberRules.duplicate(index);
            }
        }
        return null;
    }

    private BallotCheck checkAll(
            List<SortedSet<Integer>> ranks, SortedSet<Integer> seen, int options) {
        if (seen.isEmpty()) {
            return BallotCheck.invalid(
                    "choice", "empty", "The ranking is empty. Rank at least one option.");
        }
        if (seen.size() < options && !allowsPartial) {
            return BallotCheck.invalid(
                    "choice",
                    "complete-ranking",
                    "An option is missing. The rules of this vote require a ranking of all %d options."
                            .formatted(options));
        }
        return new BallotCheck.Valid(new Choice.Ranking(ranks));
    }
}
