package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.EndingRule;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.TieRule;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks whether the votes that are still missing could change the outcome. The remaining weight
 * can go for, against, to abstentions or to a veto, in any mixture, on one ballot or on many. Every
 * threshold is linear, so it is enough to test the extreme cases ("corners"): a threshold that
 * holds in all of them always holds, and one that fails in all of them always fails. If the corners
 * do not prove the outcome, the vote goes on.
 */
final class EarlyDecision {

    private EarlyDecision() {}

    /** For a vote for or against. */
    static Optional<EarlyEnd> ofBasic(Rules rules, Measures current, Verdict verdict) {
        EndingRule ending = rules.ending();
        if (ending.superQuorum() != null
                && verdict == Verdict.SUCCEEDED
                && Arithmetic.minimum(ending.superQuorum(), current).holds()) {
            return Optional.of(EarlyEnd.SUPER_QUORUM);
        }
        return ending.early() && isSettled(rules, corners(current), verdict)
                ? Optional.of(EarlyEnd.DECIDED)
                : Optional.empty();
    }

    /** For a vote that passes unless there is an objection. */
    static Optional<EarlyEnd> ofObjection(Rules rules, Measures current) {
        List<Arithmetic> objection =
                corners(current).stream()
                        .map(corner -> Arithmetic.quorum(rules.quorum(), corner))
                        .toList();
        boolean settled =
                objection.stream().allMatch(Arithmetic::holds)
                        || objection.stream().noneMatch(Arithmetic::holds);
        return rules.ending().early() && settled ? Optional.of(EarlyEnd.DECIDED) : Optional.empty();
    }

    /**
     * For a vote among options with {@code best} and {@code second} as the two highest scores. All
     * remaining weight could go to the second option, or not be cast at all.
     */
    static Optional<EarlyEnd> ofLeader(
            Rules rules, Count cast, Rational best, Rational second, Eligibility eligible) {
        Rational left = Rational.of(remainingWeight(cast, eligible));
        Measures current = Measures.ofLeader(cast, best, eligible);
        List<Bars> bars = corners(current).stream().map(corner -> Bars.of(rules, corner)).toList();
        boolean isQuorumUnreachable = bars.stream().noneMatch(bar -> bar.quorum().holds());
        boolean won =
                best.compareTo(second.plus(left)) > 0
                        && bars.stream().allMatch(bar -> bar.quorum().holds() && bar.approved());
        return rules.ending().early() && (isQuorumUnreachable || won)
                ? Optional.of(EarlyEnd.DECIDED)
                : Optional.empty();
    }

    private static boolean isSettled(Rules rules, List<Measures> corners, Verdict verdict) {
        List<Bars> bars = corners.stream().map(corner -> Bars.of(rules, corner)).toList();
        boolean rejection = rules.quorum().base() == QuorumBase.AGAINST;
        Predicate<Bars> passesQuorum = bar -> bar.quorum().holds() != rejection;
        Predicate<Bars> vetoed = Bars::vetoed;
        return switch (verdict) {
            case SURVEY_DONE, TIED -> false;
            case NO_QUORUM -> bars.stream().noneMatch(passesQuorum);
            case VETOED -> bars.stream().allMatch(passesQuorum.and(vetoed));
            case SUCCEEDED ->
                    bars.stream().allMatch(passesQuorum.and(vetoed.negate()).and(Bars::approved));
            case DEFEATED ->
                    bars.stream().noneMatch(passesQuorum)
                            || bars.stream().allMatch(passesQuorum)
                                    && bars.stream().noneMatch(vetoed)
                                    && isOutOfReach(rules, bars);
        };
    }

    /**
     * Whether one threshold fails at all corners, and at none of them by a tie that would count.
     */
    private static boolean isOutOfReach(Rules rules, List<Bars> bars) {
        boolean tiesAreDefeats = rules.ties() == TieRule.DEFEAT;
        return failsEverywhere(bars.stream().map(Bars::approval).toList(), tiesAreDefeats)
                || failsEverywhere(bars.stream().map(Bars::minimum).toList(), true);
    }

    private static boolean failsEverywhere(List<Optional<Arithmetic>> bar, boolean tieFails) {
        return bar.stream()
                .allMatch(corner ->
                        corner.filter(numbers ->
                                        !numbers.holds()
                                                && (tieFails
                                                        || !numbers.left().equals(numbers.right())))
                                .isPresent());
    }

    /**
     * The extreme cases: nothing more is cast, or all remaining weight goes one way, on no
     * additional ballot or on all of them.
     */
    private static List<Measures> corners(Measures current) {
        BigInteger left = remainingWeight(current.cast(), current.eligible());
        long voters = Math.max(0, current.eligible().voters() - current.cast().ballots());
        List<Measures> corners = new ArrayList<>(List.of(current));
        for (WeightDestination way : WeightDestination.values()) {
            corners.add(way.after(current, new Count(left, 0)));
            corners.add(way.after(current, new Count(left, voters)));
        }
        return corners;
    }

    private static BigInteger remainingWeight(Count cast, Eligibility eligible) {
        return eligible.weight().subtract(cast.weight()).max(BigInteger.ZERO);
    }

    /** Where the remaining weight can go. */
    private enum WeightDestination {
        FOR,
        AGAINST,
        VETO,
        ABSTAIN;

        Measures after(Measures current, Count more) {
            Rational weight = Rational.of(more.weight());
            Rational none = Rational.ZERO;
            boolean against = this == AGAINST || this == VETO;
            return new Measures(
                    current.inFavour().plus(this == FOR ? weight : none),
                    current.against().plus(against ? weight : none),
                    current.vetoing().plus(this == VETO ? weight : none),
                    current.abstaining().plus(this == ABSTAIN ? weight : none),
                    current.cast().plus(more),
                    current.eligible());
        }
    }
}
