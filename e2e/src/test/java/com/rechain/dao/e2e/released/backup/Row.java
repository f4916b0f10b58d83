package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * A row of a backup.
 *
 * @param values by column: ids as UUIDs, other bytes as hex, times as in RFC 3339
 */
record Row(Map<String, String> values) {
    static final String NULL = "<null>";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");
    private static final Pattern TIME = Pattern.compile("[\\d-]{10}T[\\d:.]+Z");

    String text(String column) {
        return Objects.requireNonNull(values.get(column), "There is no column " + column);
    }

    boolean is(String column, String value) {
        return text(column).equals(value);
    }

    boolean has(String column) {
        return !is(column, NULL);
    }

    /** Like {@link #has}, for a column that the backups of older releases lack. */
    boolean hasOptional(String column) {
        return values.containsKey(column) && has(column);
    }

    /** Whether the time in a column is in the past. */
    boolean hasPassed(String column) {
        return Instant.parse(text(column)).isBefore(Instant.now());
    }

    JsonNode json(String column) {
        try {
            return JSON.readTree(text(column));
        } catch (JsonProcessingException e) {
            throw new AssertionError(column + " holds no JSON: " + text(column), e);
        }
    }

    /**
     * Fails unless an object of the API has the values of this row.
     *
     * @param fields such as {@code displayName} for the column {@code display_name}, or {@code
     *     userId=account_id} where the names differ
     */
    void assertShownAs(JsonNode shown, String... fields) {
        for (String pair : fields) {
            String field = pair.replaceFirst("=.*", "");
            String column = columnOf(pair);
            JsonNode value = shown.path(field);
            if (value.isContainerNode()) {
                assertThat(value).as(field).isEqualTo(json(column));
            } else {
                assertThat(asColumn(value)).as(field).isEqualTo(text(column));
            }
        }
    }

    /**
     * The only item that shows this row.
     *
     * @param key a field, as for {@link #assertShownAs}
     */
    JsonNode findIn(Iterable<JsonNode> items, String key) {
        List<JsonNode> found = matching(items, key);
        assertThat(found).as("items with %s %s", key, text(columnOf(key))).hasSize(1);
        return found.getFirst();
    }

    /** The items that have this row's value in the field {@code key}. */
    List<JsonNode> matching(Iterable<JsonNode> items, String key) {
        String field = key.replaceFirst("=.*", "");
        String wanted = text(columnOf(key));
        return StreamSupport.stream(items.spliterator(), false)
                .filter(item -> item.path(field).asText().equals(wanted))
                .toList();
    }

    /** The first columns, which are usually the key. */
    @Override
    public String toString() {
        return values.entrySet().stream()
                .filter(entry -> entry.getValue().length() < 50)
                .limit(3)
                .toList()
                .toString();
    }

    private static String columnOf(String field) {
        return CAPITAL.matcher(field.replaceFirst(".*=", ""))
                .replaceAll("_$0")
                .toLowerCase(Locale.ROOT);
    }

    private static String asColumn(JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return NULL;
        }
        String text = value.asText();
        return TIME.matcher(text).matches() ? Instant.parse(text).toString() : text;
    }
}
