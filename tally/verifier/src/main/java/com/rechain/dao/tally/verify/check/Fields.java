package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.ArchiveFile;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** Reads JSON and its fields; throws {@link IllegalArgumentException} if malformed. */
public final class Fields {
    private Fields() {}

    public static JsonNode json(String text) {
        return switch (StrictJson.parse(text)) {
            case Parsed.Accepted<JsonNode>(JsonNode json) when json.isObject() -> json;
            case Parsed.Accepted<JsonNode> _ ->
                    throw new IllegalArgumentException("a JSON object is expected");
            case Parsed.Refused<JsonNode> refused ->
                    throw new IllegalArgumentException(
                            refused.faults().getFirst().message().replaceFirst("\\.$", ""));
        };
    }

    public static String text(JsonNode object, String name) {
        if (!object.path(name).isTextual()) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return object.path(name).textValue();
    }

    public static UUID id(JsonNode object, String name) {
        return UUID.fromString(text(object, name));
    }

    public static Instant instant(JsonNode object, String name) {
        return Instant.parse(text(object, name));
    }

    public static BigInteger weight(JsonNode object, String name) {
        String digits = text(object, name);
        BigInteger weight = digits.length() <= 60 ? new BigInteger(digits) : null;
        if (weight == null || weight.signum() < 0) {
            throw new IllegalArgumentException(name + " is no weight");
        }
        return weight;
    }

    /** Reads a block number in canonical decimal form. */
    public static long block(JsonNode object, String name) {
        String digits = text(object, name);
        if (!digits.matches("0|[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException(name + " is no number of a block");
        }
        return Long.parseLong(digits);
    }

    public static List<String> texts(JsonNode object, String name) {
        return object.path(name).valueStream().map(JsonNode::asText).toList();
    }

    public static List<UUID> ids(JsonNode object, String name) {
        return texts(object, name).stream().map(UUID::fromString).toList();
    }

    /** Runs a check on log records, and reports a malformed field as an unreadable file. */
    public static <T> T ofRecords(Supplier<T> check) {
        try {
            return check.get();
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new Archive.UnreadableException(ArchiveFile.RECORDS.path(), e);
        }
    }
}
