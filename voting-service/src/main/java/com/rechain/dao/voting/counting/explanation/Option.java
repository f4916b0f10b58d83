package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;

/** An option named in the explanation of a result: its number, from 1, and its label. */
record Option(int choice, String label) {

    static Option of(JsonNode result, JsonNode choice) {
        return new Option(choice.asInt(), label(result, choice.asInt()));
    }

    static List<Option> all(JsonNode result, JsonNode choices) {
        return choices.valueStream().map(choice -> of(result, choice)).toList();
    }

    static String label(JsonNode result, int choice) {
        return result.path("scores").path(choice - 1).path("label").asText();
    }

    static String labels(List<Option> options) {
        return options.stream().map(Option::label).collect(Collectors.joining(", "));
    }
}
