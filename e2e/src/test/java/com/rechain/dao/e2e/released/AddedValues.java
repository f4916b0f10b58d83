package com.rechain.dao.e2e.released;

import static com.rechain.dao.test.contract.OpenEnumEnforcer.OPEN_ENUM;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The values that one contract has added to enums which a release declared closed. They are listed
 * in {@code contracts/released/added-enum-values.yaml}.
 */
final class AddedValues {
    static final AddedValues NONE = new AddedValues(List.of());

    private record Entry(String name, JsonNode schema, String value) {}

    private final List<Entry> entries;
    private final List<Entry> unused;

    private AddedValues(List<Entry> entries) {
        this.entries = entries;
        unused = new ArrayList<>(entries);
    }

    /**
     * @param listed the values by enum, which is named {@code Schema.field}, or {@code field} in an
     *     event
     * @param contract today's OpenAPI document or event schema
     */
    static AddedValues of(JsonNode listed, JsonNode contract) {
        List<Entry> entries = new ArrayList<>();
        String start = contract.has("components") ? "/components/schemas/" : "/properties/";
        listed.forEachEntry((name, values) -> {
            JsonNode schema = contract.requiredAt(start + name.replace(".", "/properties/"));
            values.forEach(value -> entries.add(new Entry(name, schema, value.asText())));
        });
        return new AddedValues(entries);
    }

    /** Whether the value is listed for this enum of today's contract, and the enum is open. */
    boolean excuses(JsonNode schema, String value) {
        List<Entry> matches =
                entries.stream()
                        .filter(entry -> entry.value.equals(value) && entry.schema.equals(schema))
                        .filter(entry -> entry.schema.has(OPEN_ENUM))
                        .toList();
        unused.removeAll(matches);
        return !matches.isEmpty();
    }

    /** The listed values that no comparison has needed so far. */
    List<String> unused() {
        return unused.stream().map(entry -> entry.name + " " + entry.value).toList();
    }
}
