package com.rechain.dao.tally.outcome;

import java.math.BigInteger;

/**
 * The size of an electorate: the weight of all voters together, and how many voters there are.
 * Shares of "everything eligible" are taken of these numbers.
 *
 * @param represented how many of the voters have no ballot, but a delegate who has cast some of
 *     their weight; only the quorum base {@code PRESENT_OR_REPRESENTED} counts them
 */
public record Eligible(BigInteger weight, long voters, long represented) implements Eligibility {
    /** An electorate in which no voter is represented. */
    public Eligible(BigInteger weight, long voters) {
        this(weight, voters, 0);
    }

    /** The same electorate, with this number of voters represented. */
    @Override
    public Eligible withRepresented(long number) {
        return new Eligible(weight, voters, number);
    }
}
