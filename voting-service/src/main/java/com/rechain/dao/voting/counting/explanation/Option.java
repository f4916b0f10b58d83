package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** An option named in the explanation of a result: its number, from 1, and its label. */
record Option(int choice, String label) {

    /** The option whose number is in {@code choice}. */
    static Option of(JsonNode result, JsonNode choice) {
        return new Option(choice.asInt(), label(result, choice.asInt()));
    }

    /** The options whose numbers are in {@code choices}. */
    static List<Option> all(JsonNode result, JsonNode choices) {
        return StreamSupport.stream(choices.spliterator(), false)
                .map(choice -> of(result, choice))
                .toList();
    }

    static String label(JsonNode result, int choice) {
        return result.path("scores").path(choice - 1).path("label").asText();
    }

    static String labels(List<Option> options) {
        return options.stream().map(Option::label).collect(Collectors.joining(", "));
    }
}
