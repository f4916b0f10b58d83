package com.rechain.dao.user.spaces.imports.weightimport;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Reads the weights of members from a JSON array. */
final class JsonWeights {
    private static final List<String> FIELDS = List.of("userId", "handle", "email", "weight");

    private JsonWeights() {}

    /** An item of the array: one of three ways to name a member, and a weight. */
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
        JsonImportParser lines = new JsonImportParser();
        // The items are read one by one, so tokens after an item are not an error.
        ObjectReader items = reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        try (JsonParser parser = items.createParser(body)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw malformed(
                        "The body is not a JSON array, such as [{\"handle\":\"ada\",\"weight\":\"250\"}].");
            }
            for (int item = 1; parser.nextToken() != JsonToken.END_ARRAY; item++) {
                JsonNode node = items.readTree(parser);
                read(lines, "item " + item, node);
            }
            if (parser.nextToken() != null) {
                throw malformed("The body must end after the JSON array.");
            }
        }
        return lines.finish();
    }

    private static void read(JsonImportParser lines, String place, JsonNode node) {
        if (!node.isObject()) {
            lines.refuse(place, "type", "must be an object with a name and a weight");
        } else if (hasForm(lines, place, node)) {
            add(
                    lines,
                    place,
                    new Item(
                            node.path("userId").textValue(),
                            node.path("handle").textValue(),
                            node.path("email").textValue(),
                            node.path("weight").textValue()));
        }
    }

    /** Whether all fields are known and are strings. Adds an error for the first that is not. */
    private static boolean hasForm(JsonImportParser lines, String place, JsonNode item) {
        for (Map.Entry<String, JsonNode> field : item.properties()) {
            if (!FIELDS.contains(field.getKey())) {
                String message = "must not have %s; known are " + String.join(", ", FIELDS);
                lines.refuse(place, "known-field", message.formatted(Cells.quote(field.getKey())));
                return false;
            }
            if (!field.getValue().isTextual() && !field.getValue().isNull()) {
                String message = "must have text in quotes as %s, such as \"250\", not %s";
                lines.refuse(
                        place,
                        "type",
                        message.formatted(
                                field.getKey(), Cells.shorten(field.getValue().toString())));
                return false;
            }
        }
        return true;
    }

    private static void add(JsonImportParser lines, String place, Item item) {
        if (identifierCount(item) != 1) {
            lines.refuse(place, "name", "must have exactly one of userId, handle and email");
        } else if (item.userId() != null) {
            lines.add(place, PersonReference.Kind.USER_ID, item.userId(), item.weight());
        } else if (item.handle() != null) {
            lines.add(place, PersonReference.Kind.HANDLE, item.handle(), item.weight());
        } else {
            lines.add(place, PersonReference.Kind.EMAIL, item.email(), item.weight());
        }
    }

    private static int identifierCount(Item item) {
        return (item.userId() == null ? 0 : 1)
                + (item.handle() == null ? 0 : 1)
                + (item.email() == null ? 0 : 1);
    }

    private static ProblemException malformed(String detail) {
        return new ProblemException(PlatformProblem.MALFORMED_REQUEST.with(detail));
    }
}
