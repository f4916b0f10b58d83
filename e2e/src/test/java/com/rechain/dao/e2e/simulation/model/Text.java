package com.rechain.dao.e2e.simulation.model;

import java.util.List;

/** What is put to the vote. */
public record Text(String body, List<String> choices) {
    public static final List<String> SIDES = List.of("For", "Against", "Abstain");

    public Text plus(String word) {
        return new Text(body + " " + word, choices);
    }

    public Text among(List<String> left) {
        return new Text(body, left);
    }
}
