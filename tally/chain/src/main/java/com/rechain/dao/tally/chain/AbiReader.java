package com.rechain.dao.tally.chain;

import java.math.BigInteger;
import java.util.Arrays;

/**
 * Reads ABI-encoded values in order, and accepts only the encoding that {@link Abi#encode} writes.
 * Anything else throws a {@link MalformedDataException}.
 */
public final class AbiReader {

    private final byte[] data;
    private int position;

    public AbiReader(byte[] data) {
        this.data = data;
    }

    /** The number of bytes that have been read. */
    public int position() {
        return position;
    }

    public BigInteger number() {
        return new BigInteger(1, take(Abi.WORD));
    }

    public Address address() {
        return Abi.address(take(Abi.WORD), 0);
    }

    public boolean flag() {
        BigInteger word = number();
        if (word.bitLength() > 1) {
            throw new MalformedDataException("a flag is neither 0 nor 1");
        }
        return word.signum() > 0;
    }

    /** A length or an offset. */
    public int size() {
        int size = Abi.size(data, position);
        position += Abi.WORD;
        return size;
    }

    /** A length, and that many bytes with their padding. */
    public byte[] bytes() {
        byte[] bytes = take(size());
        if (!isZero(take(Math.floorMod(-bytes.length, Abi.WORD)), 0)) {
            throw new MalformedDataException("the padding is not zero");
        }
        return bytes;
    }

    /** Requires that an offset, which counts from {@code base}, points to the next value. */
    public void requireNext(int base, int offset) {
        if (base + offset != position) {
            throw new MalformedDataException(
                    "an offset is %d instead of %d".formatted(offset, position - base));
        }
    }

    public void requireEnd() {
        if (position < data.length) {
            throw new MalformedDataException(
                    "%d bytes follow the value".formatted(data.length - position));
        }
    }

    static boolean isZero(byte[] bytes, int from) {
        return Arrays.equals(
                bytes, from, bytes.length, new byte[bytes.length - from], 0, bytes.length - from);
    }

    private byte[] take(int length) {
        byte[] bytes = Abi.slice(data, position, length);
        position += length;
        return bytes;
    }
}
