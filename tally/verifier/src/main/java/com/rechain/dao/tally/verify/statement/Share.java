package com.rechain.dao.tally.verify.statement;

import java.math.BigInteger;

/**
 * The weight and size of a group of voters, such as those who voted on paper.
 *
 * @param members how many voters own this weight, for a quorum that counts heads
 */
public record Share(BigInteger weight, long members) {

    public static final Share NONE = new Share(BigInteger.ZERO, 0);

    public Share plus(Share other) {
        return new Share(weight.add(other.weight), members + other.members);
    }

    public boolean isNone() {
        return weight.signum() == 0;
    }
}
