package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates an option's number on a ballot: a whole JSON number from 1. */
final class OptionNumberRules {

    private OptionNumberRules() {}

    static BallotCheck check(JsonNode choice, int options) {
        if (!choice.isIntegralNumber()) {
            return BallotCheck.invalid(
                    "choice", "integer", "The number of one option is expected, such as 1.");
        }
        if (!choice.canConvertToInt() || choice.intValue() < 1 || choice.intValue() > options) {
            return BallotCheck.invalid(
                    "choice", "option-of-proposal", "The options are 1 to %d.".formatted(options));
        }
        return new BallotCheck.Valid(new Choice.Option(choice.intValue()));
    }

    /** Adds the numbers to {@code named}. Returns the first error, or null if there is none. */
    static @Nullable BallotCheck addEach(
            Iterable<JsonNode> numbers, int options, Set<Integer> named) {
        for (JsonNode number : numbers) {
            BallotCheck one = check(number, options);
            if (!(one instanceof BallotCheck.Valid(Choice.Option(int index)))) {
                return one;
            }
            if (!named.add(index)) {
                return duplicate(index);
            }
        }
        return null;
    }

    static BallotCheck duplicate(int option) {
        return BallotCheck.invalid(
                "choice", "duplicate-option", "Option %d is named twice.".formatted(option));
    }
}
