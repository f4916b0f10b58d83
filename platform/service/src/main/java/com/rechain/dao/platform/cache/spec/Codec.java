package com.rechain.dao.platform.cache.spec;

import java.util.function.Function;

/** Converts values to the bytes that are stored in Redis, and back. */
public record Codec<V>(Function<V, byte[]> encode, Function<byte[], V> decode) {
    /**
     * The codec for values that are bytes already. They are not copied, so they must never be
     * modified.
     */
    public static final Codec<byte[]> BYTES = new Codec<>(bytes -> bytes, bytes -> bytes);
}
