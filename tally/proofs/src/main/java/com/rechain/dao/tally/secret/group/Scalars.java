package com.rechain.dao.tally.secret.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.json.Sha256;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/** Scalars (exponents) of the Ed25519 group: the numbers below its order. */
public final class Scalars {
    public static final BigInteger ORDER =
            BigInteger.ONE
                    .shiftLeft(252)
                    .add(new BigInteger("27742317777372353535851937790883648493"));

    private static final Pattern DECIMAL = Pattern.compile("0|[1-9][0-9]{0,75}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private Scalars() {}

    /** Reduces 512 random bits, twice the order's size, to avoid modulo bias. */
    public static BigInteger random() {
        return new BigInteger(512, RANDOM).mod(ORDER);
    }

    public static BigInteger hash(String text) {
        return new BigInteger(1, Sha256.of(text.getBytes(UTF_8))).mod(ORDER);
    }

    public static BigInteger parse(String decimal) {
        BigInteger number = DECIMAL.matcher(decimal).matches() ? new BigInteger(decimal) : ORDER;
        BrokenException.unless(number.compareTo(ORDER) < 0, "a number is no exponent of the group");
        return number;
    }
}
