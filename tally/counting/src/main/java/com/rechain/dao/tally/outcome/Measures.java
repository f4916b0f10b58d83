package com.rechain.dao.tally.outcome;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.OptionTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.rules.ApprovalBase;
import com.rechain.dao.tally.rules.QuorumBase;
import java.math.BigInteger;
import java.util.List;

/**
 * The totals that a vote's thresholds compare: the weight in favour, against and abstaining,
 * everything that was cast, and everything that was eligible. {@link Arithmetic} compares these
 * numbers with the rules.
 *
 * @param against all weight against, with veto or without
 * @param vetoing the part of it with veto
 */
public record Measures(
        Rational inFavour,
        Rational against,
        Rational vetoing,
        Rational abstaining,
        Count cast,
        Eligible eligible) {

    /** Counts the weight of proxy holders' ballots, but only voters in the number of ballots. */
    public Measures(
            Rational inFavour,
            Rational against,
            Rational vetoing,
            Rational abstaining,
            Count cast,
            Eligibility eligible) {
        this(
                inFavour,
                against,
                vetoing,
                abstaining,
                new Count(cast.weight(), eligible.present(cast)),
                new Eligible(eligible.weight(), eligible.voters(), eligible.represented()));
    }

    /** The measures of a vote for or against. */
    public static Measures ofBasic(OptionTally tally, Eligible eligible) {
        return ofBasic(tally, (Eligibility) eligible);
    }

    public static Measures ofBasic(OptionTally tally, Eligibility eligible) {
        return ofSums(tally.sums(), eligible);
    }

    /** The measures of a vote for or against, from sums. Blank ballots count as abstaining. */
    public static Measures ofSums(Sums sums, Eligibility eligible) {
        List<Rational> scores = sums.scores();
        Rational vetoing = score(scores, 4);
        return new Measures(
                scores.get(0),
                scores.get(1).plus(vetoing),
                vetoing,
                score(scores, 3).plus(Rational.of(sums.blank())),
                sums.cast(),
                eligible);
    }

    private static Rational score(List<Rational> scores, int option) {
        return scores.size() < option ? Rational.ZERO : scores.get(option - 1);
    }

    /**
     * The measures of a vote among options. The score of the leading option counts as in favour.
     */
    public static Measures ofLeader(Count cast, Rational best, Eligible eligible) {
        return ofLeader(cast, best, (Eligibility) eligible);
    }

    public static Measures ofLeader(Count cast, Rational best, Eligibility eligible) {
        Rational rest = Rational.of(cast.weight()).minus(best);
        return new Measures(best, rest, Rational.ZERO, Rational.ZERO, cast, eligible);
    }

    /** The attendance, derived from the ballots alone. */
    Present attendanceFromBallots() {
        return new Present(cast.ballots() + eligible.represented(), cast.weight());
    }

    Rational of(QuorumBase base, Present present) {
        return switch (base) {
            case CAST -> Rational.of(cast.weight());
            case FOR_ABSTAIN -> inFavour.plus(abstaining);
            case FOR -> inFavour;
            case AGAINST -> against;
            case TURNOUT -> Rational.of(cast.ballots());
            case PRESENT_OR_REPRESENTED -> Rational.of(cast.ballots() + eligible.represented());
            case PRESENT -> Rational.of(present.voters());
            case PRESENT_WEIGHT -> Rational.of(present.weight());
        };
    }

    BigInteger eligibleFor(QuorumBase base) {
        return switch (base) {
            case CAST, FOR_ABSTAIN, FOR, AGAINST, PRESENT_WEIGHT -> eligible.weight();
            case TURNOUT, PRESENT_OR_REPRESENTED, PRESENT -> BigInteger.valueOf(eligible.voters());
        };
    }

    BigInteger of(ApprovalBase base, Present present) {
        return switch (base) {
            case FOR_AGAINST -> inFavour.plus(against).wholeOrThrow();
            case CAST -> cast.weight();
            case ELIGIBLE -> eligible.weight();
            case PRESENT_WEIGHT -> present.weight();
        };
    }
}
