package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.ballot.WeightedPatternTally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.List;

/**
 * Gives many small voters more influence than one large voter: s_i = (Σ_v √(w_v · x_vi / Σ_j
 * x_vj))², as Snapshot's "quadratic". If the rules say so, scores are scaled so that they add up to
 * the weight cast. Each root is rounded down to 18 decimals. Everything after that is exact, so the
 * result does not depend on the order or the grouping of the ballots.
 *
 * <p>A voter who splits a weight over k accounts can multiply its score by up to k. So use this
 * system only in spaces where each person has one account.
 */
public record Quadratic() implements VotingSystem {

    private static final BigInteger SCALE_SQUARED = BigInteger.TEN.pow(36);

    @Override
    public SystemName name() {
        return SystemName.QUADRATIC;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return PointBallotRules.SPLIT_WEIGHT.check(choice, options);
    }

    @Override
    public boolean countsByWeight() {
        return true;
    }

    @Override
    public Tally emptyTally(int options) {
        return new WeightedPatternTally();
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        boolean normalised = ((Method.Roots) VotingSystem.method(rules)).normalised();
        BigInteger cast = tally.total().weight();
        List<Rational> raw =
                roots((WeightedPatternTally) tally, options).scores().stream()
                        .map(sum -> sum.times(sum).dividedBy(Rational.of(SCALE_SQUARED)))
                        .toList();
        Rational all = raw.stream().reduce(Rational.ZERO, Rational::plus);
        List<Rational> scores =
                normalised && all.signum() > 0
                        ? raw.stream().map(score -> score.times(cast).dividedBy(all)).toList()
                        : raw;
        return SingleWinnerDecision.decide(scores, tally.total(), rules, eligible, Trace.NONE);
    }

    /** For each option the sum of the roots, in units of 10^-18. */
    private static OptionSums roots(WeightedPatternTally tally, int options) {
        OptionSums sums = new OptionSums(options);
        tally.forEach((pattern, count) -> {
            Choice.Points given = (Choice.Points) pattern.choice();
            BigInteger together = BigInteger.valueOf(given.sum());
            given.points()
                    .forEach((option, points) ->
                            sums.add(option, root(pattern.weight(), points, together), count));
        });
        return sums;
    }

    private static BigInteger root(BigInteger weight, long points, BigInteger together) {
        return weight.multiply(BigInteger.valueOf(points))
                .multiply(SCALE_SQUARED)
                .divide(together)
                .sqrt();
    }
}
