package com.rechain.dao.tally.rules;

import java.math.BigInteger;

/** How large a secret vote can be. */
public final class SecretLimits {
    /** The maximum answers per ballot. Each needs a proof, which is slow on a phone. */
    public static final int ANSWERS = 100;

    /** The maximum number of voters. Each gets a credential when the vote opens. */
    public static final int VOTERS = 100_000;

    /** The maximum total weight, in its smallest unit. Decryption searches for each total. */
    public static final BigInteger WEIGHT = BigInteger.TEN.pow(11);

    private SecretLimits() {}

    /** The number of encrypted answers on a ballot: one per option, or per option and score. */
    public static long answers(Rules rules, int options) {
        return rules.method() instanceof Method.Scoring(long most) ? (most + 1) * options : options;
    }

    /** Whether an electorate is small enough. */
    public static boolean allow(long voters, BigInteger weight) {
        return voters <= VOTERS && weight.compareTo(WEIGHT) <= 0;
    }
}
