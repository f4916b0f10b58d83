package com.rechain.dao.tally.power;

import java.math.BigInteger;
import java.util.UUID;

/** Passes a part of the delegator's weight to the delegate. */
public record Delegation(UUID delegatorId, UUID delegateId, Scope scope, int basisPoints) {

    /** 100 %, in basis points. */
    public static final int WHOLE = 10_000;

    private static final BigInteger ALL = BigInteger.valueOf(WHOLE);

    public Delegation {
        if (basisPoints < 1 || basisPoints > WHOLE) {
            throw new IllegalArgumentException(
                    "basis points must be from 1 to 10000: " + basisPoints);
        }
        if (delegatorId.equals(delegateId)) {
            throw new IllegalArgumentException(
                    "a member cannot delegate to itself: " + delegatorId);
        }
    }

    /**
     * The part of {@code weight}, rounded down. {@link Apportionment} calculates the exact parts of
     * all delegations of a delegator together.
     */
    public BigInteger of(BigInteger weight) {
        return weight.multiply(BigInteger.valueOf(basisPoints)).divide(ALL);
    }
}
