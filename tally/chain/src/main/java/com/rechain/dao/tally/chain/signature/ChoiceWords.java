package com.rechain.dao.tally.chain.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.json.CanonicalJson;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a choice with its option labels, for the voter to read in the wallet. */
public final class ChoiceWords {

    private ChoiceWords() {}

    /**
     * Returns the label of a single option, the hash of a secret ballot, or else the choice's
     * canonical JSON with labels in place of option numbers.
     *
     * @param choice a valid choice, as it appears in a receipt
     */
    public static String of(JsonNode choice, List<String> options) {
        if (choice.has(EncryptedChoice.FIELD)) {
            return choice.get(EncryptedChoice.FIELD).asText();
        }
        JsonNode words = inWords(choice, distinct(options));
        return words.isTextual() ? words.textValue() : CanonicalJson.text(words);
    }

    /**
     * Formats a split ballot as {@code Docs 66.7% (2), Bridge 33.3% (1)}. The points in
     * parentheses, and quotes around unusual labels, ensure that different ballots get different
     * texts.
     */
    static String shares(JsonNode choice, List<String> options) {
        List<String> words = distinct(options);
        long total = Math.max(1, choice.valueStream().mapToLong(JsonNode::asLong).sum());
        return choice.propertyStream()
                .sorted(
                        Comparator.<Map.Entry<String, JsonNode>>comparingLong(
                                        part -> -part.getValue().asLong())
                                .thenComparingInt(part -> Integer.parseInt(part.getKey())))
                .map(part ->
                        share(
                                option(Integer.parseInt(part.getKey()), words),
                                part.getValue(),
                                total))
                .collect(Collectors.joining(", "));
    }

    private static String share(String option, JsonNode points, long total) {
        long tenths = (points.asLong() * 1_000 + total / 2) / total;
        boolean needsQuotes = option.contains("%") || option.contains("\"");
        String name = needsQuotes ? CanonicalJson.text(TextNode.valueOf(option)) : option;
        return name + " " + tenths / 10 + "." + tenths % 10 + "% (" + points + ")";
    }

    /** Numbers the labels if two are equal, or one signature would be valid for both. */
    private static List<String> distinct(List<String> options) {
        return new HashSet<>(options).size() == options.size()
                ? options
                : IntStream.range(0, options.size())
                        .mapToObj(i -> (i + 1) + ". " + options.get(i))
                        .toList();
    }

    private static JsonNode inWords(JsonNode choice, List<String> options) {
        if (choice.isArray()) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            choice.forEach(part -> list.add(inWords(part, options)));
            return list;
        }
        if (choice.isObject()) {
            ObjectNode points = JsonNodeFactory.instance.objectNode();
            choice.forEachEntry((number, amount) ->
                    points.set(option(Integer.parseInt(number), options), amount));
            return points;
        }
        return TextNode.valueOf(option(choice.intValue(), options));
    }

    private static String option(int number, List<String> options) {
        if (number < 1 || number > options.size()) {
            throw new IllegalArgumentException("there is no option " + number);
        }
        return options.get(number - 1);
    }
}
