package com.rechain.dao.platform.cache.spec;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import java.util.function.Function;

/** Converts values to the bytes that are stored in Redis, and back. */
public record Codec<V>(Function<V, byte[]> encode, Function<byte[], V> decode) {
    /**
     * The codec for values that are bytes already. They are not copied, so they must never be
     * modified.
     */
    public static final Codec<byte[]> BYTES = new Codec<>(bytes -> bytes, bytes -> bytes);

    /** Stores values of {@code type} as JSON. */
    public static <V> Codec<V> json(ObjectMapper json, Class<V> type) {
        return new Codec<>(
                value -> UncheckedJson.bytes(json, value),
                bytes -> UncheckedJson.read(json, bytes, type));
    }
}
