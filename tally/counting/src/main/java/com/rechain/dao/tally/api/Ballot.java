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

/** A voter's choice and its weight, which is 1 unless it is set. Immutable. */
public final class Ballot {
    final JsonNode choice;
    final BigInteger weight;

    private Ballot(JsonNode choice, BigInteger weight) {
        this.choice = choice;
        this.weight = weight;
    }

    /** One option. In basic and optimistic votes, 1 is for, 2 against, 3 abstain and 4 veto. */
    public static Ballot option(int option) {
        return new Ballot(IntNode.valueOf(option), BigInteger.ONE);
    }

    /** The approved options, or a ranking with the best option first. */
    public static Ballot options(int... options) {
        return fromJson(Arrays.toString(options));
    }

    /** Points by the number of the option. */
    public static Ballot points(Map<Integer, Integer> points) {
        ObjectNode choice = JsonNodeFactory.instance.objectNode();
        points.forEach((option, amount) -> choice.put(option.toString(), amount));
        return new Ballot(choice, BigInteger.ONE);
    }

    /** Any choice as a vote file has it, such as {@code [[1,2],3]} for a shared first rank. */
    public static Ballot fromJson(String choice) {
        return new Ballot(InvalidInputException.valueOf(StrictJson.parse(choice)), BigInteger.ONE);
    }

    /** The same choice with a weight above zero of at most 38 digits. */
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
