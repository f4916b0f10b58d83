package com.rechain.dao.tally.secret.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/**
 * Reads and writes the JSON messages of Belenios, the secret-ballot protocol. Fields keep their
 * order. Malformed input throws {@link BrokenException}.
 */
public final class Messages {
    private Messages() {}

    public static JsonNode parse(String text) {
        if (StrictJson.parse(text) instanceof Parsed.Accepted<JsonNode>(JsonNode json)) {
            return json;
        }
        throw new BrokenException("a message is not JSON");
    }

    public static String text(JsonNode node) {
        BrokenException.unless(node.isTextual(), "a text is missing");
        return node.textValue();
    }

    public static int number(JsonNode node) {
        BrokenException.unless(node.isInt(), "a number is missing");
        return node.intValue();
    }

    public static Point point(JsonNode node) {
        return Point.parse(text(node));
    }

    public static <T> List<T> list(JsonNode node, Function<JsonNode, T> reader) {
        BrokenException.unless(node.isArray(), "a list is missing");
        return node.valueStream().map(reader).toList();
    }

    /** The length is checked first, because reading a point takes time. */
    public static <T> List<T> list(JsonNode node, int length, Function<JsonNode, T> reader) {
        BrokenException.unless(node.size() == length, "a list has the wrong length");
        return list(node, reader);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static <T> ArrayNode array(List<T> values, Function<T, JsonNode> writer) {
        return JsonNodeFactory.instance.arrayNode().addAll(values.stream().map(writer).toList());
    }

    public static ArrayNode texts(List<?> values) {
        return array(values, value -> JsonNodeFactory.instance.textNode(value.toString()));
    }

    /** The SHA-256 in Base64 without padding. */
    public static String fingerprint(String text) {
        return Base64.getEncoder().withoutPadding().encodeToString(Sha256.of(text.getBytes(UTF_8)));
    }
}
