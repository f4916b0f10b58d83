package com.rechain.dao.platform.http.paging;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.time.Micros;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key of the last row on a page, encoded so that callers cannot depend on its form. A cursor
 * that we did not write is answered with {@code malformed-request}, never with a wrong page.
 */
public final class Cursor {
    // Keys are ids, numbers and names without control characters, so none contains this separator.
    private static final String SEPARATOR = "\u001f";
    private static final int MAX_LENGTH = 2048;
    // The latest value of a DATETIME. The database refuses to compare with anything later.
    private static final long LAST_MICROS = Micros.of(Instant.parse("9999-12-31T23:59:59.999999Z"));

    private final List<String> parts;

    private Cursor(List<String> parts) {
        this.parts = parts;
    }

    /** The cursor that continues after the row with this key. Instants keep their microseconds. */
    public static String encode(Object... parts) {
        String text = Stream.of(parts).map(Cursor::text).collect(Collectors.joining(SEPARATOR));
        return Base64Url.encode(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads a cursor of {@code size} parts.
     *
     * @throws ProblemException {@code malformed-request} if it is not one
     */
    public static Cursor decode(String cursor, int size) {
        if (cursor.length() > MAX_LENGTH) {
            throw malformed();
        }
        byte[] bytes = orMalformed(cursor, Base64.getUrlDecoder()::decode);
        List<String> parts =
                List.of(new String(bytes, StandardCharsets.UTF_8).split(SEPARATOR, -1));
        if (parts.size() != size) {
            throw malformed();
        }
        return new Cursor(parts);
    }

    /**
     * The id to continue after in an ascending list; {@link Ids#BEFORE_ALL} on the first page.
     *
     * @throws ProblemException {@code malformed-request} if it is not the cursor of such a list
     */
    public static UUID after(@Nullable String cursor) {
        return cursor == null ? Ids.BEFORE_ALL : decode(cursor, 1).uuid(0);
    }

    /**
     * The id to continue before in a descending list; {@link Ids#AFTER_ALL} on the first page.
     *
     * @throws ProblemException {@code malformed-request} if it is not the cursor of such a list
     */
    public static UUID before(@Nullable String cursor) {
        return cursor == null ? Ids.AFTER_ALL : decode(cursor, 1).uuid(0);
    }

    public String text(int index) {
        return parts.get(index);
    }

    public UUID uuid(int index) {
        return orMalformed(text(index), UUID::fromString);
    }

    public long number(int index) {
        return orMalformed(text(index), Long::parseLong);
    }

    public BigInteger bigNumber(int index) {
        return orMalformed(text(index), BigInteger::new);
    }

    public Instant instant(int index) {
        long micros = number(index);
        if (micros < 0 || micros > LAST_MICROS) {
            throw malformed();
        }
        return Micros.toInstant(micros);
    }

    private static String text(Object part) {
        return part instanceof Instant instant
                ? Long.toString(Micros.of(instant))
                : part.toString();
    }

    private static <T> T orMalformed(String text, Function<String, T> reader) {
        try {
            return reader.apply(text);
        } catch (IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static ProblemException malformed() {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("The cursor does not come from this list.")
                        .because(
                                "cursor",
                                "form",
                                "send the nextCursor of the previous page, or leave it out"));
    }
}
