package com.rechain.dao.devstack.chain;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.jcajce.provider.digest.Keccak;

/** Hex, Keccak-256 and the part of the ABI that the local contracts need. */
public final class EthereumEncoding {

    private static final int WORD = 32;

    private EthereumEncoding() {}

    public static String hex(byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    public static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.substring(2));
    }

    public static BigInteger number(String hex) {
        return new BigInteger(hex.substring(2), 16);
    }

    /** The address in the last 20 bytes. */
    public static String address(String hex) {
        return "0x" + hex.substring(hex.length() - 40);
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] keccak(byte[] bytes) {
        return new Keccak.Digest256().digest(bytes);
    }

    /** The data of a call, such as {@code call("transfer(address,uint256)", to, amount)}. */
    public static String call(String function, Object... arguments) {
        return hex(Arrays.copyOf(keccak(utf8(function)), 4)) + arguments(arguments);
    }

    /**
     * Encodes values as hex without {@code 0x}. A String is an address or a hash, a byte array is
     * {@code bytes} or {@code string}, and a list is an array of numbers or addresses.
     */
    public static String arguments(Object... values) {
        StringBuilder head = new StringBuilder();
        StringBuilder tail = new StringBuilder();
        for (Object value : values) {
            int offset = values.length * WORD + tail.length() / 2;
            switch (value) {
                case byte[] bytes -> {
                    head.append(word(offset));
                    byte[] padded = Arrays.copyOf(bytes, Math.ceilDiv(bytes.length, WORD) * WORD);
                    tail.append(word(bytes.length)).append(HexFormat.of().formatHex(padded));
                }
                case List<?> list -> {
                    head.append(word(offset));
                    tail.append(word(list.size()));
                    list.forEach(item -> tail.append(word(item)));
                }
                default -> head.append(word(value));
            }
        }
        return head.append(tail).toString();
    }

    private static String word(Object value) {
        String digits =
                value instanceof String hex
                        ? hex.substring(2)
                        : new BigInteger(value.toString()).toString(16);
        return "0".repeat(2 * WORD - digits.length()) + digits;
    }
}
