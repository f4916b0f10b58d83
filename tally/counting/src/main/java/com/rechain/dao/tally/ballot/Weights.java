package com.rechain.dao.tally.ballot;

import java.math.BigInteger;

/** Checks that the weight of a ballot is within its limits. */
public final class Weights {

    /** The greatest weight: 38 digits, what a DECIMAL(38) column holds. */
    public static final BigInteger MAX = BigInteger.TEN.pow(38).subtract(BigInteger.ONE);

    private Weights() {}

    /** Returns {@code weight} if it is from 1 to {@link #MAX}. */
    public static BigInteger requireValid(BigInteger weight) {
        if (weight.signum() <= 0 || weight.compareTo(MAX) > 0) {
            throw new IllegalArgumentException(
                    "a ballot's weight must be from 1 to " + MAX + ": " + weight);
        }
        return weight;
    }
}
