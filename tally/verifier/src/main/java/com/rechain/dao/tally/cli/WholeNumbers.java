package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Normalises whole numbers in a vote file: 120, "120" and 120.0 all become the one form that the
 * library expects. Other values stay as they are, so that their parsers refuse them.
 */
final class WholeNumbers {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MAX_DIGITS = 100;

    /** Does not match "1.000", which can mean either one or a thousand. */
    private static final Pattern TEXT =
            Pattern.compile("(?![1-9][0-9]{0,2}\\.000$)(0|[1-9][0-9]{0,99})(?:\\.0+)?");

    private WholeNumbers() {}

    static Optional<BigInteger> of(String text) {
        Matcher number = TEXT.matcher(text);
        return number.matches() ? Optional.of(new BigInteger(number.group(1))) : Optional.empty();
    }

    /** Parses a number below a million, such as an option number; -1 for any other text. */
    static int parseSmall(String text) {
        if (!text.isEmpty()
                && text.length() <= 6
                && text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return Integer.parseInt(text);
        }
        return of(text).filter(number -> number.toString().length() <= 6)
                .map(BigInteger::intValue)
                .orElse(-1);
    }

    static Optional<BigInteger> of(JsonNode value) {
        if (value.isTextual()) {
            return of(value.textValue());
        }
        if (!value.isNumber()) {
            return Optional.empty();
        }
        BigDecimal number = value.decimalValue().stripTrailingZeros();
        return number.scale() <= 0 && (long) number.precision() - number.scale() <= MAX_DIGITS
                ? Optional.of(number.toBigIntegerExact())
                : Optional.empty();
    }

    /** Rewrites the numbers in a choice as JSON integers. */
    static JsonNode normalizeChoice(JsonNode choice) {
        if (choice.isArray()) {
            ArrayNode list = JSON.arrayNode();
            choice.forEach(one -> list.add(normalizeChoice(one)));
            return list;
        }
        if (choice.isObject()) {
            ObjectNode points = JSON.objectNode();
            for (Map.Entry<String, JsonNode> one : choice.properties()) {
                String option = of(one.getKey()).map(BigInteger::toString).orElse(one.getKey());
                points.set(option, normalizeChoice(one.getValue()));
            }
            return points.size() == choice.size() ? points : choice;
        }
        return of(choice)
                .filter(number -> number.bitLength() < Integer.SIZE)
                .<JsonNode>map(number -> JSON.numberNode(number.intValue()))
                .orElse(choice);
    }

    /** Rewrites rules or an electorate: option numbers as integers, other numbers as strings. */
    static JsonNode normalizeSettings(JsonNode terms) {
        if (terms.isArray()) {
            ArrayNode list = JSON.arrayNode();
            terms.forEach(one -> list.add(normalizeSettings(one)));
            return list;
        }
        if (terms.isObject()) {
            ObjectNode fields = JSON.objectNode();
            for (Map.Entry<String, JsonNode> one : terms.properties()) {
                fields.set(one.getKey(), normalizeField(one.getKey(), one.getValue()));
            }
            return fields;
        }
        return of(terms)
                .<JsonNode>map(number -> JSON.textNode(number.toString()))
                .orElseGet(() -> terms.isNumber() ? JSON.textNode(terms.asText()) : terms);
    }

    private static JsonNode normalizeField(String name, JsonNode value) {
        return switch (name) {
            case "option", "leaveFirst", "withdrawn" -> normalizeChoice(value);
            // A seed is hashed as it is written.
            case "seed", "tieSeed" -> value.isIntegralNumber() ? normalizeSettings(value) : value;
            default -> normalizeSettings(value);
        };
    }
}
