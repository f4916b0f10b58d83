package com.rechain.dao.voting.meeting.register;

import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Fraction;
import com.rechain.dao.tally.rules.QuorumRule;
import com.rechain.dao.tally.rules.Threshold;
import java.math.BigInteger;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The smallest attendance that reaches a meeting's quorum, if everyone present votes. */
public record QuorumNeed(
        @Schema(description = "The field of the attendance that must reach it")
                QuorumMeasure measure,
        @Schema(ref = "WholeNumber") String least) {

    /** What a quorum counts. */
    public enum QuorumMeasure {
        PEOPLE,
        IN_PERSON,
        WEIGHT
    }

    /**
     * Empty if the rule asks for no attendance.
     *
     * @param shift how many more decimals the rule's amount has than the weights
     */
    static Optional<QuorumNeed> of(QuorumRule rule, Eligible all, int shift) {
        BigInteger members = BigInteger.valueOf(all.voters());
        return switch (rule.base()) {
            case AGAINST -> Optional.empty();
            case TURNOUT -> of(QuorumMeasure.IN_PERSON, rule, members, 0);
            case PRESENT, PRESENT_OR_REPRESENTED -> of(QuorumMeasure.PEOPLE, rule, members, 0);
            case CAST, FOR, FOR_ABSTAIN, PRESENT_WEIGHT ->
                    of(QuorumMeasure.WEIGHT, rule, all.weight(), shift);
        };
    }

    boolean isReached(long people, long inPerson, BigInteger weight) {
        BigInteger measured =
                switch (measure) {
                    case PEOPLE -> BigInteger.valueOf(people);
                    case IN_PERSON -> BigInteger.valueOf(inPerson);
                    case WEIGHT -> weight;
                };
        return measured.compareTo(new BigInteger(least)) >= 0;
    }

    private static Optional<QuorumNeed> of(
            QuorumMeasure measure, QuorumRule rule, BigInteger whole, int shift) {
        Optional<BigInteger> least =
                switch (rule.threshold()) {
                    case Threshold.Amount(BigInteger amount) when amount.signum() == 0 ->
                            Optional.empty();
                    case Threshold.Amount(BigInteger amount) ->
                            Optional.of(
                                    least(
                                            rule,
                                            amount.multiply(powerOfTen(-shift)),
                                            powerOfTen(shift)));
                    case Threshold.OfEligible(Fraction share) ->
                            Optional.of(
                                    least(
                                            rule,
                                            whole.multiply(share.numerator()),
                                            share.denominator()));
                };
        return least.map(number -> new QuorumNeed(measure, number.toString()));
    }

    /** The smallest whole number that passes the rule's comparison with a fraction. */
    private static BigInteger least(QuorumRule rule, BigInteger numerator, BigInteger denominator) {
        BigInteger below = numerator.divide(denominator);
        return rule.comparison().holds(below.multiply(denominator), numerator)
                ? below
                : below.add(BigInteger.ONE);
    }

    private static BigInteger powerOfTen(int exponent) {
        return BigInteger.TEN.pow(Math.max(0, exponent));
    }
}
