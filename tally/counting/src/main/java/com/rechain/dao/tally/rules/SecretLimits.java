package com.rechain.dao.tally.rules;

import java.math.BigInteger;

/** How large a secret vote can be. */
public final class SecretLimits {
    /** Each answer costs the voter's phone and the server a proof. */
    public static final int ANSWERS = 100;

    /** Each voter gets a credential when the vote opens. */
    public static final int VOTERS = 100_000;

    /** All weight together, in its smallest unit. Decrypting a total means searching for it. */
    public static final BigInteger WEIGHT = BigInteger.TEN.pow(11);

    private SecretLimits() {}

    /** The answers of a ballot under these rules. */
    public static long answers(Rules rules, int options) {
        return rules.method() instanceof Method.Scoring(long most) ? (most + 1) * options : options;
    }

    /** Whether an electorate is small enough. */
    public static boolean allow(long voters, BigInteger weight) {
        return voters <= VOTERS && weight.compareTo(WEIGHT) <= 0;
    }
}
