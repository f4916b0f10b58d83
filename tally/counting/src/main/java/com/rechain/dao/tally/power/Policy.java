package com.rechain.dao.tally.power;

import com.rechain.dao.tally.rules.DelegationRule;
import com.rechain.dao.tally.rules.Fraction;
import com.rechain.dao.tally.rules.Threshold;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * A vote's delegation limits: the longest chain, and the most weight per delegate.
 *
 * @param depth how many times weight can be passed on; 0 for no delegation
 * @param cap the most that a delegate can receive; null for no limit
 */
public record Policy(int depth, @Nullable BigInteger cap) {

    /**
     * The limits of a vote whose electorate has the weight {@code total}; shares are rounded down.
     */
    public static Policy of(DelegationRule rule, BigInteger total) {
        return new Policy(
                Math.toIntExact(rule.depth()),
                switch (rule.cap()) {
                    case null -> null;
                    case Threshold.Amount(BigInteger amount) -> amount;
                    case Threshold.OfEligible(Fraction fraction) ->
                            total.multiply(fraction.numerator()).divide(fraction.denominator());
                });
    }
}
