package com.rechain.dao.e2e.released;

import static com.rechain.dao.test.contract.OpenEnumEnforcer.OPEN_ENUM;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds incompatible changes between a released JSON Schema and the current one. */
final class SchemaCompatibility {
    /** The side that must still work with the new schema. */
    enum Direction {
        /** Clients that write: every value that was accepted still is. */
        WRITTEN,
        /** Clients that read: fields keep their types, and closed enums their values. */
        READ
    }

    private static final List<String> UPPER_LIMITS =
            List.of("maxLength", "maximum", "maxItems", "maxProperties");
    private static final List<String> LOWER_LIMITS =
            List.of("minLength", "minimum", "minItems", "minProperties");

    /** Rules whose strictness cannot be compared: any change counts. */
    private static final List<String> OTHER_RULES =
            List.of("pattern", "const", "not", "propertyNames", "uniqueItems");

    private final JsonNode oldDocument;
    private final JsonNode newDocument;
    private final Direction direction;
    private final AddedValues added;
    private final Set<String> compared = new HashSet<>();

    /** The documents contain the schemas that references name. */
    SchemaCompatibility(
            JsonNode oldDocument, JsonNode newDocument, Direction direction, AddedValues added) {
        this.oldDocument = oldDocument;
        this.newDocument = newDocument;
        this.direction = direction;
        this.added = added;
    }

    List<String> breaches(String place, JsonNode before, JsonNode now) {
        List<String> found = new ArrayList<>();
        compare(place, before, now, found);
        return found;
    }

    private void compare(String place, JsonNode before, JsonNode now, List<String> found) {
        if (before.has("$ref") && !compared.add(before.path("$ref") + " " + now.path("$ref"))) {
            return;
        }
        JsonNode was = resolved(oldDocument, before);
        JsonNode is = resolved(newDocument, now);
        if (was.isEmpty()) {
            // An empty schema promises nothing.
            return;
        }
        List<JsonNode> choices = alternatives(is);
        if (!choices.isEmpty() && alternatives(was).isEmpty()) {
            compareWithOneOf(place, was, choices, found);
            return;
        }
        compareTypes(place, was, is, found);
        switch (direction) {
            case READ -> compareValuesRead(place, was, is, found);
            case WRITTEN -> compareValuesWritten(place, was, is, found);
        }
        compareLimits(place, was, is, found);
        compareRules(place, was, is, found);
        compareProperties(place, was, is, found);
        for (String part : List.of("items", "additionalProperties")) {
            if (was.path(part).isObject()
                    && (is.path(part).isObject() || direction == Direction.READ)) {
                compare(place + "[]", was.path(part), is.path(part), found);
            }
        }
        for (JsonNode choice : alternatives(was)) {
            compareWithOneOf(place, choice, choices.isEmpty() ? List.of(is) : choices, found);
        }
    }

    private void compareWithOneOf(
            String place, JsonNode was, List<JsonNode> choices, List<String> found) {
        boolean kept =
                choices.stream()
                        .anyMatch(choice ->
                                new SchemaCompatibility(oldDocument, newDocument, direction, added)
                                        .breaches(place, was, choice)
                                        .isEmpty());
        if (!kept) {
            found.add(place + ": none of the alternatives is what it was");
        }
    }

    private void compareTypes(String place, JsonNode was, JsonNode is, List<String> found) {
        Set<String> before = types(oldDocument, was);
        Set<String> now = types(newDocument, is);
        boolean kept =
                switch (direction) {
                    case WRITTEN -> now.isEmpty() || accepts(now, before);
                    // A field may become nullable: old schemas did not always say so.
                    case READ -> before.isEmpty() || accepts(withNull(before), now);
                };
        if (!kept) {
            found.add("%s: type %s is now %s".formatted(place, before, now));
        }
    }

    private void compareValuesRead(String place, JsonNode was, JsonNode is, List<String> found) {
        Set<String> before = words(values(was));
        Set<String> now = words(values(is));
        // Programs look for these values, such as the codes of errors.
        before.stream()
                .filter(value -> !now.contains(value))
                .forEach(value -> found.add("%s %s: no longer sent".formatted(place, value)));
        if (was.has("enum")) {
            // The release counts: declaring the enum open today does not change its clients.
            now.stream()
                    .filter(value -> !before.contains(value) && !added.excuses(is, value))
                    .forEach(value ->
                            found.add("%s %s: new in a closed enum".formatted(place, value)));
        }
    }

    private void compareValuesWritten(String place, JsonNode was, JsonNode is, List<String> found) {
        Set<String> gone = words(values(was));
        gone.removeAll(words(values(is)));
        boolean newlyClosed = is.has("enum") && !was.has("enum");
        if (newlyClosed || (values(is).isArray() && !gone.isEmpty())) {
            found.add("%s: no longer takes %s".formatted(place, gone));
        }
    }

    /** The values of a closed or an open enum; a missing node for other schemas. */
    private static JsonNode values(JsonNode schema) {
        return schema.path(schema.has("enum") ? "enum" : OPEN_ENUM);
    }

    private void compareLimits(String place, JsonNode was, JsonNode is, List<String> found) {
        if (direction == Direction.READ) {
            return;
        }
        for (String limit : UPPER_LIMITS) {
            if (is.has(limit) && is.path(limit).asDouble() < was.path(limit).asDouble(1e300)) {
                found.add("%s: %s is now %s".formatted(place, limit, is.path(limit)));
            }
        }
        for (String limit : LOWER_LIMITS) {
            double before = was.path(limit).asDouble(limit.equals("minimum") ? -1e300 : 0);
            if (is.path(limit).asDouble(-1e300) > before) {
                found.add("%s: %s is now %s".formatted(place, limit, is.path(limit)));
            }
        }
    }

    private void compareRules(String place, JsonNode was, JsonNode is, List<String> found) {
        if (direction == Direction.READ) {
            return;
        }
        for (String rule : OTHER_RULES) {
            if (is.has(rule) && !is.path(rule).equals(was.path(rule))) {
                found.add("%s: %s is now %s".formatted(place, rule, is.path(rule)));
            }
        }
        if (isClosed(is) && !isClosed(was)) {
            found.add(place + ": no longer takes other fields");
        }
    }

    private static boolean isClosed(JsonNode schema) {
        return !schema.path("additionalProperties").asBoolean(true);
    }

    private void compareProperties(String place, JsonNode was, JsonNode is, List<String> found) {
        for (Map.Entry<String, JsonNode> property : was.path("properties").properties()) {
            String inner = place + "." + property.getKey();
            JsonNode now = is.path("properties").path(property.getKey());
            if (now.isMissingNode()) {
                found.add(inner + ": missing");
            } else {
                compare(inner, property.getValue(), now, found);
            }
        }
        Set<String> before = words(was.path("required"));
        Set<String> now = words(is.path("required"));
        Set<String> changed = new HashSet<>(direction == Direction.WRITTEN ? now : before);
        changed.removeAll(direction == Direction.WRITTEN ? before : now);
        for (String name : changed) {
            String what = direction == Direction.WRITTEN ? "now required" : "no longer certain";
            found.add("%s.%s: %s".formatted(place, name, what));
        }
    }

    /** The types of a value, including those of all alternatives. */
    private static Set<String> types(JsonNode document, JsonNode schema) {
        Set<String> types = words(schema.path("type"));
        if (types.isEmpty()) {
            // The enums of events have no "type" unless they are open.
            if (schema.has("enum")
                    && schema.path("enum").valueStream().allMatch(JsonNode::isTextual)) {
                types.add("string");
            }
            for (JsonNode choice : alternatives(schema)) {
                types.addAll(types(document, resolved(document, choice)));
            }
        }
        return types;
    }

    private static boolean accepts(Set<String> accepted, Set<String> given) {
        return !given.isEmpty()
                && given.stream()
                        .allMatch(type ->
                                accepted.contains(type)
                                        || (type.equals("integer") && accepted.contains("number")));
    }

    private static Set<String> withNull(Set<String> types) {
        Set<String> more = new HashSet<>(types);
        more.add("null");
        return more;
    }

    private static JsonNode resolved(JsonNode document, JsonNode schema) {
        JsonNode target = schema;
        while (target.has("$ref")) {
            target = document.requiredAt(target.path("$ref").asText().substring(1));
        }
        return target;
    }

    private static List<JsonNode> alternatives(JsonNode schema) {
        return Stream.of("oneOf", "anyOf")
                .flatMap(word -> StreamSupport.stream(schema.path(word).spliterator(), false))
                .toList();
    }

    private static Set<String> words(JsonNode value) {
        Set<String> words = new HashSet<>();
        if (value.isValueNode()) {
            words.add(value.asText());
        }
        value.forEach(word -> words.add(word.asText()));
        return words;
    }
}
