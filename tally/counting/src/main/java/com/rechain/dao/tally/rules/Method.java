package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The settings that are specific to one voting system, such as the seats of an election. Each
 * system that has settings has its own record here.
 */
public sealed interface Method {

    /** How to count a ranking that has several options at one rank, or one option twice. */
    enum Handling implements Coded {
        /** It is refused. */
        INVALID,
        /** It counts up to that rank, and not after it. */
        EXHAUST,
        /** It continues with the next rank. */
        SKIP
    }

    /** How options count that a ballot does not name. */
    enum Unranked implements Coded {
        /** They share the last place. */
        EQUAL_LAST,
        /** They are not compared with other options, and get nothing. */
        NOT_COMPARED
    }

    /** How many options are eliminated in one round. */
    enum Elimination implements Coded {
        /** Only the option with the least weight. */
        SINGLE,
        /** All options without a chance: together they have less weight than the next option. */
        BATCH
    }

    /** When the count ends. */
    enum Stop implements Coded {
        /** As soon as one option has more than half of the weight that still counts. */
        MAJORITY,
        /** When two options are left. */
        TWO_LEFT
    }

    /** Which of several tied options is eliminated first. */
    enum TieBreak implements Coded {
        /** The first in the order of the proposal, as at Snapshot. */
        LISTED,
        /** The last in the order of the proposal. */
        REVERSED,
        /**
         * The option that had less in the latest round in which they differed; if there is none,
         * the first in the order of the proposal.
         */
        EARLIER_ROUNDS,
        /** The option that is drawn by the seed. */
        SEEDED
    }

    /** The weight that wins a seat. */
    enum Quota implements Coded {
        /**
         * The next whole number above 1/(seats + 1) of all weight. An option needs at least this.
         */
        DROOP,
        /** Exactly 1/(seats + 1) of all weight. An option needs more than this. */
        HAGENBACH_BISCHOFF,
        /** Exactly 1/seats of all weight. An option needs at least this. */
        HARE
    }

    /** What a budget vote does when an option costs more than the remaining budget. */
    enum Misfit implements Coded {
        /** Nothing more is funded. */
        STOP,
        /** It is skipped, and later options are funded if they fit. */
        SKIP
    }

    /** How the strength of a victory is measured (Schulze, section 2). */
    enum Strength implements Coded {
        WINNING_VOTES,
        MARGINS,
        RATIO
    }

    /**
     * The settings of approval voting.
     *
     * @param none whether a ballot can approve of nothing
     */
    record Approving(boolean none) implements Method {}

    /**
     * Approval voting that fills seats: the candidates with the most votes are elected.
     *
     * @param none whether a ballot can be blank
     * @param mostApprovals how many candidates a ballot can name
     * @param shuffled whether each voter sees the candidates in another order
     */
    record Electing(boolean none, int mostApprovals, int seats, boolean shuffled)
            implements Method {}

    /**
     * The settings of quadratic voting, which adds up square roots.
     *
     * @param normalised whether scores are scaled so that they add up to the weight cast
     */
    record Roots(boolean normalised) implements Method {}

    /**
     * The settings of score voting.
     *
     * @param most the most points that one option can get
     */
    record Scoring(long most) implements Method {
        public static final long LIMIT = 1_000_000;
    }

    /**
     * The settings of the Borda count, which gives points by position.
     *
     * @param partial whether ballots can leave options out
     * @param equal whether options can share a rank
     */
    record Positions(boolean partial, boolean equal, Unranked unranked) implements Method {}

    /**
     * The allowed forms of a ranking, in systems that count in rounds.
     *
     * @param partial whether ballots can leave options out at the end
     * @param skippedRanks how many ranks in a row can be left empty before a ballot is exhausted
     * @param overvote what happens if a rank has several options
     * @param duplicate what happens if an option is ranked twice
     */
    record Marks(boolean partial, int skippedRanks, Handling overvote, Handling duplicate) {
        public static final int SKIPPED_LIMIT = 500;

        /** One option per rank, and as many ranks as the voter likes. */
        public static final Marks PLAIN = new Marks(true, 0, Handling.INVALID, Handling.INVALID);
    }

    /**
     * The tie-break for options that are level, that is, have equal weight.
     *
     * @param seed the seed for {@link TieBreak#SEEDED}, published before the vote; otherwise null
     */
    record Level(TieBreak tieBreak, @Nullable String seed) {
        public static final Level BY_EARLIER_ROUNDS = new Level(TieBreak.EARLIER_ROUNDS, null);
        public static final Level AS_LISTED = new Level(TieBreak.LISTED, null);
    }

    /**
     * The settings of instant runoff.
     *
     * @param leaveFirst options that are eliminated before all others, whatever their weight, as
     *     RCTab does with undeclared write-ins
     */
    record Runoff(
            Marks marks,
            Elimination elimination,
            Stop stop,
            Level level,
            SortedSet<Integer> leaveFirst)
            implements Method {
        public Runoff {
            leaveFirst = Collections.unmodifiableSortedSet(new TreeSet<>(leaveFirst));
        }
    }

    /** The settings of the single transferable vote (STV). */
    record Seats(Marks marks, int seats, Quota quota, Level level) implements Method {}

    /**
     * Participatory budget.
     *
     * @param budget the amount to spend
     * @param costs the cost of each option, in the order of the options
     * @param mostApprovals how many options a ballot can approve of; 0 for any number
     */
    record Budget(
            BigInteger budget,
            List<BigInteger> costs,
            int mostApprovals,
            Misfit misfit,
            Level level)
            implements Method {
        public Budget {
            costs = List.copyOf(costs);
        }
    }

    /**
     * The settings of Copeland's method, which compares options in pairs ("duels").
     *
     * @param averageSupport whether the average support breaks ties
     * @param normalised whether scores are scaled so that they add up to the weight cast
     */
    record Duels(
            boolean partial,
            boolean equal,
            Unranked unranked,
            boolean averageSupport,
            boolean normalised)
            implements Method {}

    /** The settings of the Schulze method, which compares strongest paths. */
    record Paths(boolean partial, boolean equal, Unranked unranked, Strength strength)
            implements Method {}

    /** The default settings; null for systems without settings. */
    static @Nullable Method defaultFor(SystemName system) {
        return switch (system) {
            case BASIC, OPTIMISTIC, SINGLE_CHOICE, WEIGHTED -> null;
            case APPROVAL -> new Approving(false);
            case QUADRATIC -> new Roots(true);
            case SCORE -> new Scoring(10);
            case BORDA -> new Positions(true, true, Unranked.EQUAL_LAST);
            case RANKED_CHOICE ->
                    new Runoff(
                            Marks.PLAIN,
                            Elimination.SINGLE,
                            Stop.MAJORITY,
                            Level.BY_EARLIER_ROUNDS,
                            Collections.emptySortedSet());
            case STV -> new Seats(Marks.PLAIN, 1, Quota.DROOP, Level.BY_EARLIER_ROUNDS);
            case BUDGET -> new Budget(BigInteger.ZERO, List.of(), 0, Misfit.SKIP, Level.AS_LISTED);
            case COPELAND -> new Duels(true, true, Unranked.EQUAL_LAST, true, false);
            case SCHULZE -> new Paths(true, true, Unranked.EQUAL_LAST, Strength.WINNING_VOTES);
        };
    }
}
