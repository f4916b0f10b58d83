package com.rechain.dao.tally.secret.group;

import cafe.cryptography.curve25519.EdwardsPoint;
import java.math.BigInteger;
import java.util.List;

/**
 * Precomputed multiples of a curve point: times 1, 16, 256 and so on. With these, a multiplication
 * needs no doubling (Yao's method), which pays because checking a ballot multiplies each point
 * three times. The timing leaks the factor, so never use this for secrets.
 */
final class PointMultiples {
    private static final int DIGITS = 64;
    private static final int MAX_DIGIT = 15;

    private final EdwardsPoint[] powers = new EdwardsPoint[DIGITS];

    PointMultiples(EdwardsPoint point) {
        powers[0] = point;
        for (int i = 1; i < DIGITS; i++) {
            powers[i] = powers[i - 1].multiplyByCofactor().dbl();
        }
    }

    /** A point and its factor, which is not negative and has at most 256 bits. */
    record Term(PointMultiples multiples, BigInteger factor) {}

    static EdwardsPoint sum(List<Term> terms) {
        EdwardsPoint[] byDigit = new EdwardsPoint[MAX_DIGIT + 1];
        terms.forEach(term -> term.multiples.addByDigit(term.factor, byDigit));
        // A point added to the running sum at a digit gets into the total that many times.
        EdwardsPoint running = EdwardsPoint.IDENTITY;
        EdwardsPoint total = EdwardsPoint.IDENTITY;
        for (int digit = MAX_DIGIT; digit > 0; digit--) {
            running = byDigit[digit] == null ? running : running.add(byDigit[digit]);
            total = total.add(running);
        }
        return total;
    }

    private void addByDigit(BigInteger factor, EdwardsPoint[] byDigit) {
        byte[] bytes = factor.toByteArray();
        for (int i = 0; i < 2 * bytes.length; i++) {
            int digit = (bytes[bytes.length - 1 - i / 2] >> (4 * (i % 2))) & MAX_DIGIT;
            if (digit > 0) {
                byDigit[digit] = byDigit[digit] == null ? powers[i] : byDigit[digit].add(powers[i]);
            }
        }
    }
}
