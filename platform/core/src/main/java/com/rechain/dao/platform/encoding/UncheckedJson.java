package com.rechain.dao.platform.encoding;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes our own values as JSON and reads them back. A failure is a bug, so never parse input here.
 */
public final class UncheckedJson {
    private UncheckedJson() {}

    public static String text(ObjectMapper json, Object value) {
        return writing(() -> json.writeValueAsString(value));
    }

    public static byte[] bytes(ObjectMapper json, @Nullable Object value) {
        return writing(() -> json.writeValueAsBytes(value));
    }

    public static <T> T read(ObjectMapper json, String stored, Class<T> type) {
        return reading(() -> json.readValue(stored, type));
    }

    public static <T> T read(ObjectMapper json, String stored, TypeReference<T> type) {
        return reading(() -> json.readValue(stored, type));
    }

    public static <T> T read(ObjectMapper json, byte[] stored, Class<T> type) {
        return reading(() -> json.readValue(stored, type));
    }

    private interface Conversion<T> {
        T run() throws IOException;
    }

    private static <T> T writing(Conversion<T> conversion) {
        try {
            return conversion.run();
        } catch (IOException e) {
            throw new IllegalArgumentException("Failed to write as JSON", e);
        }
    }

    private static <T> T reading(Conversion<T> conversion) {
        try {
            return conversion.run();
        } catch (IOException e) {
            throw new IllegalStateException("Failed to read stored JSON", e);
        }
    }
}
