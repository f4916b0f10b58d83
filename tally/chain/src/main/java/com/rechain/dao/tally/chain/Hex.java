package com.rechain.dao.tally.chain;

import java.util.HexFormat;
import java.util.Optional;

/** Bytes and numbers as Ethereum writes them: hexadecimal digits after {@code 0x}. */
public final class Hex {

    private Hex() {}

    public static String of(byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    public static String quantity(long number) {
        return "0x" + Long.toHexString(number);
    }

    /** Reads bytes; empty if the text is anything else. */
    public static Optional<byte[]> parse(String text) {
        try {
            return Optional.of(bytes(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Reads bytes, or throws {@link IllegalArgumentException}. */
    public static byte[] bytes(String text) {
        return HexFormat.of().parseHex(digits(text));
    }

    /** Reads a quantity of at most 60 bits, or throws {@link IllegalArgumentException}. */
    public static long number(String text) {
        String digits = digits(text);
        if (digits.isEmpty() || digits.length() > 15) {
            throw new IllegalArgumentException("a quantity has 1 to 15 digits");
        }
        return HexFormat.fromHexDigitsToLong(digits);
    }

    private static String digits(String text) {
        if (!text.startsWith("0x")) {
            throw new IllegalArgumentException("hexadecimal text begins with 0x");
        }
        return text.substring(2);
    }
}
