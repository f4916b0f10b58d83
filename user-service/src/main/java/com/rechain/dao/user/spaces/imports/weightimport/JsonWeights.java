package com.rechain.dao.user.spaces.imports.weightimport;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.upload.LineErrors;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Reads the weights of members from a JSON array. */
final class JsonWeights {
    static final int MAX_LINES = 50_000;

    private static final List<String> FIELDS = List.of("userId", "handle", "email", "weight");

    private final List<WeightLine> lines = new ArrayList<>();
    private final LineErrors errors = new LineErrors();

    private JsonWeights() {}

    /** An item of the array, for the OpenAPI document. */
    @Schema(name = "WeightItem", description = "Exactly one of userId, handle and email")
    record Item(
            @Nullable String userId,
            @Schema(examples = "ada") @Nullable String handle,
            @Nullable String email,
            @Schema(required = true, examples = "250") @Nullable String weight) {}

    /**
     * The items in {@code body}.
     *
     * @throws ProblemException if any of them is not valid
     */
    static List<WeightLine> read(InputStream body, ObjectReader reader) throws IOException {
        JsonWeights weights = new JsonWeights();
        // The items are read one by one, so tokens after an item are not an error.
        ObjectReader items = reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        try (JsonParser parser = items.createParser(body)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw malformed(
                        "The body is not a JSON array, such as [{\"handle\":\"ada\",\"weight\":\"250\"}].");
            }
            for (int item = 1; parser.nextToken() != JsonToken.END_ARRAY; item++) {
                JsonNode node = items.readTree(parser);
                weights.addItem("item " + item, node);
            }
            if (parser.nextToken() != null) {
                throw malformed("The body must end after the JSON array.");
            }
        }
        return weights.requireValidLines();
    }

    private void addItem(String place, JsonNode item) {
        if (!item.isObject()) {
            errors.add(place, "type", "must be an object with a name and a weight");
        } else if (checkFields(place, item)) {
            List<PersonReference.Kind> kinds =
                    Stream.of(PersonReference.Kind.values())
                            .filter(kind -> item.path(kind.field()).isTextual())
                            .toList();
            if (kinds.size() == 1) {
                addLine(place, kinds.getFirst(), item);
            } else {
                errors.add(place, "name", "must have exactly one of userId, handle and email");
            }
        }
    }

    /** Whether all fields are known and are strings. Adds an error for the first that is not. */
    private boolean checkFields(String place, JsonNode item) {
        for (Map.Entry<String, JsonNode> field : item.properties()) {
            if (!FIELDS.contains(field.getKey())) {
                String message = "must not have %s; known are " + String.join(", ", FIELDS);
                errors.add(place, "known-field", message.formatted(Cells.quote(field.getKey())));
                return false;
            }
            if (!field.getValue().isTextual() && !field.getValue().isNull()) {
                String message = "must have text in quotes as %s, such as \"250\", not %s";
                String value = Cells.shorten(field.getValue().toString());
                errors.add(place, "type", message.formatted(field.getKey(), value));
                return false;
            }
        }
        return true;
    }

    private void addLine(String place, PersonReference.Kind kind, JsonNode item) {
        if (lines.size() >= MAX_LINES) {
            throw PlatformProblem.PAYLOAD_TOO_LARGE.exception(
                    "An import can have at most %d lines. Send the others in another import."
                            .formatted(MAX_LINES));
        }
        String name = item.path(kind.field()).textValue();
        String weight = item.path("weight").textValue();
        Optional<PersonReference> member = PersonReference.parse(kind, Cells.trim(name));
        Optional<Weight> parsed =
                Optional.ofNullable(weight).map(Cells::trim).flatMap(Weight::parse);
        if (member.isEmpty()) {
            String expected =
                    "must name a member by %s, such as %s".formatted(kind.field(), kind.example());
            errors.add(place, kind.field(), expected + Cells.butNotSuffix(name));
        }
        if (parsed.isEmpty()) {
            String expected = "must have a whole number of up to 38 digits as weight, such as 250";
            errors.add(place, "weight", expected + Cells.butNotSuffix(weight));
        }
        if (member.isPresent() && parsed.isPresent()) {
            lines.add(new WeightLine(place, member.get(), parsed.get()));
        }
    }

    private List<WeightLine> requireValidLines() {
        if (!errors.isEmpty()) {
            throw new ProblemException(errors.problem(ListPurpose.WEIGHTS.consequence()));
        }
        if (lines.isEmpty()) {
            throw malformed("The import has no lines. Send at least one member with a weight.");
        }
        return lines;
    }

    private static ProblemException malformed(String detail) {
        return PlatformProblem.MALFORMED_REQUEST.exception(detail);
    }
}
