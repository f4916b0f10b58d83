package com.rechain.dao.tally.secret.group;

import java.math.BigInteger;

/** Base58 encoding of ids, credentials and seeds. Its alphabet has no 0, O, I or l. */
public final class Base58 {
    private static final String DIGITS =
            "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final int LENGTH = 22;

    private Base58() {}

    /** The last 22 digits of a number, which hold 128 bits. */
    public static String of(BigInteger number) {
        StringBuilder text = new StringBuilder();
        BigInteger rest = number;
        while (text.length() < LENGTH) {
            BigInteger[] parts = rest.divideAndRemainder(BigInteger.valueOf(DIGITS.length()));
            text.append(DIGITS.charAt(parts[1].intValue()));
            rest = parts[0];
        }
        return text.reverse().toString();
    }

    public static boolean isWhole(String text) {
        return text.length() == LENGTH
                && text.chars().allMatch(digit -> DIGITS.indexOf(digit) >= 0);
    }
}
