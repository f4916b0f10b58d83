package com.rechain.dao.tally.outcome;

import com.rechain.dao.tally.exact.Rational;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The intermediate steps of a count, such as runoff rounds or pairwise comparisons. They explain
 * how the scores follow from the ballots.
 */
public sealed interface Trace {

    Trace NONE = new Summed();

    /** The scores are sums. */
    record Summed() implements Trace {}

    /**
     * Rounds of election and elimination, in their order.
     *
     * @param quota the weight that wins a seat; null if there is one place, which a majority wins
     */
    record Rounds(@Nullable Rational quota, List<Round> rounds) implements Trace {
        public Rounds {
            rounds = List.copyOf(rounds);
        }
    }

    /**
     * One round.
     *
     * @param standing the weight of each option that is still in, in the order of the options
     * @param continuing the weight of all ballots that still count
     * @param inactive the weight of the other ballots, by reason
     * @param eliminated the options that are eliminated after it
     * @param elected the options that are elected in it
     * @param transfer the surplus that is passed on after it; null for none
     * @param tieBreak the rule that broke a tie; empty without a tie
     */
    record Round(
            List<Standing> standing,
            Rational continuing,
            Inactive inactive,
            List<Integer> eliminated,
            List<Integer> elected,
            @Nullable Transfer transfer,
            String tieBreak) {
        public Round {
            standing = List.copyOf(standing);
            eliminated = List.copyOf(eliminated);
            elected = List.copyOf(elected);
        }
    }

    /** An option's weight in a round. */
    record Standing(int option, Rational weight) {}

    /**
     * A surplus that is passed on.
     *
     * @param option the option that was elected with more than the quota
     * @param share the part of each of its ballots that is passed on
     */
    record Transfer(int option, Rational surplus, Rational share) {}

    /**
     * Weight that no longer counts, by reason.
     *
     * @param exhausted all options that the ballot ranks are out
     * @param overvoted the ballot reached a rank with several options
     * @param repeated the ballot reached an option for the second time
     * @param skipped the ballot reached more empty ranks than are allowed
     */
    record Inactive(Rational exhausted, Rational overvoted, Rational repeated, Rational skipped) {}

    /**
     * An election that fills seats by approval.
     *
     * @param blank the weight of the blank ballots
     * @param tooFew the candidates who have no vote, or miss a threshold of the rules
     */
    record Election(int seats, BigInteger blank, List<Integer> tooFew) implements Trace {
        public Election {
            tooFew = List.copyOf(tooFew);
        }
    }

    /** Options in the order in which they were offered the budget. */
    record Spending(List<Offer> offers) implements Trace {
        public Spending {
            offers = List.copyOf(offers);
        }
    }

    /**
     * An option that was offered the budget.
     *
     * @param left the budget that was left at that time
     * @param answer whether it was funded, or why not
     * @param tieBreak the rule that put it before options with the same support, if the budget is
     *     not enough for all of them; otherwise empty
     */
    record Offer(
            int option,
            Rational support,
            BigInteger cost,
            BigInteger left,
            Answer answer,
            String tieBreak) {
        public Offer(
                int option, Rational support, BigInteger cost, BigInteger left, Answer answer) {
            this(option, support, cost, left, answer, "");
        }
    }

    /** Whether an option is funded, or why not. */
    enum Answer {
        FUNDED,
        /** It costs more than is left. */
        TOO_DEAR,
        /** An earlier option cost more than was left, and the rules stop there. */
        AFTER_THE_END,
        /** Too few approve of it. */
        NOT_APPROVED
    }

    /**
     * The pairwise comparison of all options.
     *
     * @param preferred the weight that ranks one option (row) above another (column)
     */
    record Pairs(List<List<BigInteger>> preferred) implements Trace {
        public Pairs {
            preferred = preferred.stream().map(List::copyOf).toList();
        }
    }

    /**
     * All pairs, and the strongest paths between them.
     *
     * @param strongest the strength of the strongest path from one option (row) to another
     *     (column): winning votes, margin or ratio; zero if there is none
     * @param dropped options that failed against the default option, with the reason
     */
    record Paths(
            List<List<BigInteger>> preferred,
            List<List<Rational>> strongest,
            SortedMap<Integer, Drop> dropped)
            implements Trace {
        public Paths {
            preferred = preferred.stream().map(List::copyOf).toList();
            strongest = strongest.stream().map(List::copyOf).toList();
            dropped = Collections.unmodifiableSortedMap(new TreeMap<>(dropped));
        }
    }

    /** Why an option was dropped before the winner was determined. */
    enum Drop {
        /** Too little weight prefers it to the default option. */
        QUORUM,
        /** It lacks the required majority over the default option. */
        MAJORITY
    }
}
