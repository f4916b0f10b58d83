package com.rechain.dao.tally.verify.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A small schema validator: checks that a JSON object in an archive has only the fields and values
 * of its schema ("form") in {@code archive-forms.json}. The browser's verifier reads the same file,
 * which {@code docs/formats/archive.md} explains.
 */
public final class Forms {

    private static final JsonNode LIST = load();
    private static final Map<String, Form> COMPILED = new ConcurrentHashMap<>();

    private Forms() {}

    private interface Form {

        /** The path of the first part of a value that does not fit; null if all fits. */
        @Nullable String misfit(JsonNode value);
    }

    /**
     * @param condition the words after the name: none, or "if" or "unless" and another field
     */
    private record Field(String name, boolean isOptional, List<String> condition, Form form) {

        @Nullable String misfit(JsonNode object) {
            boolean isExpected =
                    condition.isEmpty()
                            || object.has(condition.getLast()) == condition.getFirst().equals("if");
            if (object.has(name) != isExpected && !isOptional) {
                return "/" + name;
            }
            String inner = object.has(name) ? form.misfit(object.get(name)) : null;
            return inner == null ? null : "/" + name + inner;
        }
    }

    /** Parses a file or a line, and validates it against a form such as {@code ballot}. */
    public static JsonNode read(String form, String text, Findings findings) {
        JsonNode value = Fields.json(text);
        report(form, named("$" + form).misfit(value), findings);
        return value;
    }

    /** Reads a record, which must also be canonical JSON. */
    public static JsonNode record(String line, Findings findings) {
        JsonNode record = Fields.json(line);
        String kind = Fields.text(record, "kind");
        String misfit =
                LIST.get("records").has(kind)
                        ? COMPILED.computeIfAbsent(kind, Forms::ofRecord).misfit(record)
                        : "/kind";
        report("record " + kind, misfit, findings);
        findings.require(
                CanonicalJson.text(record).equals(line),
                "A record %s is not canonical JSON.",
                kind);
        return record;
    }

    private static void report(String what, @Nullable String misfit, Findings findings) {
        if (misfit != null) {
            findings.add(
                    "The field %s of a %s is unknown, is missing, or has an unknown value. The archive was changed, or made by a newer version.",
                    misfit.substring(1), what.equals("journal") ? "line of the journal" : what);
        }
    }

    private static Form named(String type) {
        return COMPILED.computeIfAbsent(type, Forms::ofType);
    }

    private static Form ofRecord(String kind) {
        ObjectNode fields = LIST.get("record").deepCopy();
        return ofObject(fields.setAll((ObjectNode) LIST.get("records").get(kind)));
    }

    private static Form of(JsonNode form) {
        if (form.isTextual()) {
            return ofType(form.textValue());
        }
        return form.isArray() ? ofArray(of(form.get(0))) : ofObject(form);
    }

    private static Form ofType(String type) {
        JsonNode other = LIST.get("forms").get(type.substring(1));
        if (type.startsWith("$") && other != null) {
            return ofObject(other);
        }
        Predicate<JsonNode> fits =
                Stream.of(type.split("[|]", -1)).map(Forms::ofValue).reduce(Predicate::or).get();
        return value -> fits.test(value) ? null : "";
    }

    private static Predicate<JsonNode> ofValue(String type) {
        if (!type.startsWith("$")) {
            return value -> type.equals(value.textValue());
        }
        return switch (type) {
            case "$any" -> _ -> true;
            case "$text" -> JsonNode::isTextual;
            case "$integer" -> JsonNode::isInt;
            case "$null" -> JsonNode::isNull;
            case "$true" -> JsonNode::booleanValue;
            case "$false" -> value -> value.isBoolean() && !value.booleanValue();
            default -> {
                Pattern pattern =
                        Pattern.compile(Fields.text(LIST.get("patterns"), type.substring(1)));
                yield value -> value.isTextual() && pattern.matcher(value.textValue()).matches();
            }
        };
    }

    private static Form ofArray(Form element) {
        return array ->
                array.isArray()
                        ? array.valueStream()
                                .map(element::misfit)
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(null)
                        : "";
    }

    private static Form ofObject(JsonNode form) {
        List<Field> fields = new ArrayList<>();
        form.forEachEntry((key, inner) -> {
            List<String> words = List.of(key.replace("?", "").split(" ", -1));
            List<String> condition = words.subList(1, words.size());
            fields.add(new Field(words.getFirst(), key.endsWith("?"), condition, of(inner)));
        });
        Set<String> names = fields.stream().map(Field::name).collect(Collectors.toSet());
        return object -> object.isObject() ? misfit(object, fields, names) : "";
    }

    private static @Nullable String misfit(JsonNode object, List<Field> fields, Set<String> names) {
        for (Field field : fields) {
            String misfit = field.misfit(object);
            if (misfit != null) {
                return misfit;
            }
        }
        for (Map.Entry<String, JsonNode> given : object.properties()) {
            if (!names.contains(given.getKey())) {
                return "/" + given.getKey();
            }
        }
        return null;
    }

    private static JsonNode load() {
        try (InputStream list =
                Objects.requireNonNull(Forms.class.getResourceAsStream("archive-forms.json"))) {
            return Fields.json(new String(list.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
