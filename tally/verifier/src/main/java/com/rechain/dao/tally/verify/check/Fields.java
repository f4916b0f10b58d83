package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Reads JSON and its fields. Throws {@link IllegalArgumentException} for another form. */
final class Fields {
    private Fields() {}

    static JsonNode json(String text) {
        return switch (StrictJson.parse(text)) {
            case Parsed.Accepted<JsonNode>(JsonNode json) when json.isObject() -> json;
            case Parsed.Accepted<JsonNode> _ ->
                    throw new IllegalArgumentException("a JSON object is expected");
            case Parsed.Refused<JsonNode> refused ->
                    throw new IllegalArgumentException(
                            refused.faults().getFirst().message().replaceFirst("\\.$", ""));
        };
    }

    static String text(JsonNode object, String name) {
        if (!object.path(name).isTextual()) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return object.path(name).textValue();
    }

    static UUID id(JsonNode object, String name) {
        return UUID.fromString(text(object, name));
    }

    static Instant instant(JsonNode object, String name) {
        return Instant.parse(text(object, name));
    }

    static BigInteger weight(JsonNode object, String name) {
        String digits = text(object, name);
        BigInteger weight = digits.length() <= 60 ? new BigInteger(digits) : null;
        if (weight == null || weight.signum() < 0) {
            throw new IllegalArgumentException(name + " is no weight");
        }
        return weight;
    }

    static List<String> texts(JsonNode object, String name) {
        return object.path(name).valueStream().map(JsonNode::asText).toList();
    }
}
