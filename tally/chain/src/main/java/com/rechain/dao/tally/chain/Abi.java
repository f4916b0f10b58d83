package com.rechain.dao.tally.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.util.BigIntegers;

/**
 * Encodes contract calls in Ethereum's ABI format, and reads single 32-byte words. Malformed data
 * throws a {@link MalformedDataException}. {@link AbiReader} and {@link ReturnValues} decode whole
 * responses.
 */
public final class Abi {

    /** The length of an ABI word, in bytes. */
    public static final int WORD = 32;

    /** A {@code bytes32}. */
    public record Word(byte[] bytes) {
        public Word {
            if (bytes.length != WORD) {
                throw new MalformedDataException("a word has 32 bytes, not " + bytes.length);
            }
        }
    }

    /** A struct. */
    public record Tuple(Object... values) {}

    private Abi() {}

    /** Encodes a call of the function with a signature such as {@code balanceOf(address)}. */
    public static byte[] call(String function, Object... arguments) {
        return call(selector(function), arguments);
    }

    public static byte[] call(byte[] selector, Object... arguments) {
        return join(selector, encode(arguments));
    }

    public static byte[] selector(String function) {
        return Arrays.copyOf(Keccak.of(function), 4);
    }

    /**
     * Encodes values by their Java types. Numbers are unsigned; {@code byte[]} and lists have a
     * dynamic length.
     */
    public static byte[] encode(Object... values) {
        byte[][] encoded = new byte[values.length][];
        int headLength = 0;
        for (int i = 0; i < values.length; i++) {
            encoded[i] = encodeOne(values[i]);
            headLength += isDynamic(values[i]) ? WORD : encoded[i].length;
        }
        ByteArrayOutputStream head = new ByteArrayOutputStream(headLength);
        ByteArrayOutputStream tail = new ByteArrayOutputStream();
        for (int i = 0; i < values.length; i++) {
            if (isDynamic(values[i])) {
                head.writeBytes(encodeOne(headLength + tail.size()));
                tail.writeBytes(encoded[i]);
            } else {
                head.writeBytes(encoded[i]);
            }
        }
        return join(head.toByteArray(), tail.toByteArray());
    }

    /** Reads the word at a byte offset as an unsigned number. */
    public static BigInteger number(byte[] data, int offset) {
        return new BigInteger(1, slice(data, offset, WORD));
    }

    public static Address address(byte[] data, int offset) {
        if (number(data, offset).bitLength() > Address.BYTES * Byte.SIZE) {
            throw new MalformedDataException("the 12 bytes before an address are not zero");
        }
        return Address.of(slice(data, offset + WORD - Address.BYTES, Address.BYTES));
    }

    /** Reads a length or an offset, and throws if it exceeds the length of the data. */
    public static int size(byte[] data, int offset) {
        BigInteger size = number(data, offset);
        if (size.compareTo(BigInteger.valueOf(data.length)) > 0) {
            throw new MalformedDataException("a length or an offset exceeds the data");
        }
        return size.intValue();
    }

    /**
     * The {@code bytes} or {@code string} in a field, counted from 0, of the tuple at an offset.
     */
    public static byte[] bytes(byte[] data, int tupleOffset, int field) {
        int start = tupleOffset + size(data, tupleOffset + field * WORD);
        return slice(data, start + WORD, size(data, start));
    }

    private static byte[] encodeOne(Object value) {
        return switch (value) {
            case Word word -> word.bytes();
            case Address address -> join(new byte[WORD - Address.BYTES], address.bytes());
            case BigInteger number when number.signum() >= 0 ->
                    BigIntegers.asUnsignedByteArray(WORD, number);
            case Long number -> encodeOne(BigInteger.valueOf(number));
            case Integer number -> encodeOne(BigInteger.valueOf(number));
            case Boolean flag -> encodeOne(flag ? 1 : 0);
            case String text -> encodeOne(text.getBytes(UTF_8));
            case byte[] bytes ->
                    join(
                            encodeOne(bytes.length),
                            Arrays.copyOf(bytes, Math.ceilDiv(bytes.length, WORD) * WORD));
            case List<?> list -> join(encodeOne(list.size()), encode(list.toArray()));
            case Tuple tuple -> encode(tuple.values());
            default -> throw new IllegalArgumentException("cannot encode " + value);
        };
    }

    private static boolean isDynamic(Object value) {
        return value instanceof Tuple tuple
                ? Arrays.stream(tuple.values()).anyMatch(Abi::isDynamic)
                : value instanceof byte[] || value instanceof String || value instanceof List;
    }

    static byte[] slice(byte[] data, int offset, int length) {
        if (offset < 0 || length > data.length - offset) {
            throw new MalformedDataException("the data ends too early");
        }
        return Arrays.copyOfRange(data, offset, offset + length);
    }

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
    }
}
