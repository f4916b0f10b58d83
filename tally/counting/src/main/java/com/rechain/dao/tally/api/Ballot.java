package com.rechain.dao.tally.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Weights;
import com.rechain.dao.tally.json.StrictJson;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;

/** A voter's choice and its weight, which defaults to 1. Immutable. */
public final class Ballot {
    final JsonNode choice;
    final BigInteger weight;

    private Ballot(JsonNode choice, BigInteger weight) {
        this.choice = choice;
        this.weight = weight;
    }

    /**
     * Votes for one option, numbered from 1. In basic and optimistic votes, 1 is for, 2 against, 3
     * abstain and 4 veto.
     */
    public static Ballot option(int option) {
        return new Ballot(IntNode.valueOf(option), BigInteger.ONE);
    }

    /** Approves these options or, in a ranked system, ranks them from best to worst. */
    public static Ballot options(int... options) {
        return fromJson(Arrays.toString(options));
    }

    /** Gives points to options. The map's keys are option numbers. */
    public static Ballot points(Map<Integer, Integer> points) {
        ObjectNode choice = JsonNodeFactory.instance.objectNode();
        points.forEach((option, amount) -> choice.put(option.toString(), amount));
        return new Ballot(choice, BigInteger.ONE);
    }

    /** Parses any choice from JSON, such as {@code [[1,2],3]} for a shared first rank. */
    public static Ballot fromJson(String choice) {
        return new Ballot(InvalidInputException.valueOf(StrictJson.parse(choice)), BigInteger.ONE);
    }

    /** Returns a copy with this weight, which must be positive and have at most 38 digits. */
    public Ballot withWeight(BigInteger weight) {
        if (weight.signum() <= 0 || weight.compareTo(Weights.MAX) > 0) {
            throw InvalidInputException.at(
                    "weight",
                    "range",
                    "A whole number above zero of at most 38 digits is expected.");
        }
        return new Ballot(choice, weight);
    }
}
