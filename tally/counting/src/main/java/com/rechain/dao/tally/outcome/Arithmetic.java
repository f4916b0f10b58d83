package com.rechain.dao.tally.outcome;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.rules.ApprovalRule;
import com.rechain.dao.tally.rules.Comparison;
import com.rechain.dao.tally.rules.Fraction;
import com.rechain.dao.tally.rules.MinimumApproval;
import com.rechain.dao.tally.rules.QuorumRule;
import com.rechain.dao.tally.rules.Threshold;
import com.rechain.dao.tally.rules.VetoRule;
import java.math.BigInteger;

/**
 * One threshold check, such as that of the quorum, with all its numbers: {@code measured ×
 * denominator (> or ≥) whole × numerator}. Both sides are whole numbers, so nothing is rounded, and
 * anyone can check it by hand. If the measure is a fraction, its denominator goes to the right
 * side.
 *
 * @param base the name of the measured quantity, such as {@code CAST}
 * @param whole the total of which the share is required; for a fixed amount, the amount itself
 */
public record Arithmetic(
        String base, Rational measured, BigInteger whole, Fraction share, Comparison comparison) {

    private static final Fraction ALL = Fraction.of(1, 1);

    /** Compares the participation with the quorum. */
    public static Arithmetic quorum(QuorumRule rule, Measures measures) {
        return quorum(rule, measures, measures.eligible());
    }

    /** Compares the participation with the quorum, using a meeting's attendance. */
    public static Arithmetic quorum(QuorumRule rule, Measures measures, Eligibility eligible) {
        Rational measured =
                measures.of(
                        rule.base(),
                        eligible.attendance().orElseGet(measures::attendanceFromBallots));
        return switch (rule.threshold()) {
            case Threshold.Amount(BigInteger amount) ->
                    new Arithmetic(rule.base().code(), measured, amount, ALL, rule.comparison());
            case Threshold.OfEligible(Fraction share) ->
                    new Arithmetic(
                            rule.base().code(),
                            measured,
                            measures.eligibleFor(rule.base()),
                            share,
                            rule.comparison());
        };
    }

    /** Compares the weight in favour with the required majority. */
    public static Arithmetic approval(ApprovalRule rule, Measures measures) {
        return approval(rule, measures, measures.eligible());
    }

    static Arithmetic approval(ApprovalRule rule, Measures measures, Eligibility eligible) {
        return new Arithmetic(
                rule.base().code(),
                measures.inFavour(),
                measures.of(
                        rule.base(),
                        eligible.attendance().orElseGet(measures::attendanceFromBallots)),
                rule.fraction(),
                rule.comparison());
    }

    /** Compares the weight in favour with its minimum, regardless of the weight against. */
    public static Arithmetic minimum(MinimumApproval rule, Measures measures) {
        return switch (rule.threshold()) {
            case Threshold.Amount(BigInteger amount) ->
                    new Arithmetic("FOR", measures.inFavour(), amount, ALL, rule.comparison());
            case Threshold.OfEligible(Fraction share) ->
                    new Arithmetic(
                            "FOR",
                            measures.inFavour(),
                            measures.eligible().weight(),
                            share,
                            rule.comparison());
        };
    }

    /** Compares the weight of the veto ballots with the veto threshold. */
    public static Arithmetic veto(VetoRule rule, Measures measures) {
        return new Arithmetic(
                rule.base().code(),
                measures.vetoing(),
                measures.of(rule.base(), measures.attendanceFromBallots()),
                rule.fraction(),
                rule.comparison());
    }

    public BigInteger left() {
        return measured.numerator().multiply(share.denominator());
    }

    public BigInteger right() {
        return whole.multiply(share.numerator()).multiply(measured.denominator());
    }

    public boolean holds() {
        return comparison.holds(left(), right());
    }

    public ObjectNode toJson() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("base", base)
                .put("measured", measured.toString())
                .put("whole", whole.toString())
                .put("numerator", share.numerator().toString())
                .put("denominator", share.denominator().toString())
                .put("left", left().toString())
                .put("comparison", comparison.code())
                .put("right", right().toString())
                .put("holds", holds());
    }
}
