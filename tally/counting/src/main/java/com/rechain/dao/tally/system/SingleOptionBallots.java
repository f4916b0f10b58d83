package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;

/** Validates an option's number on a ballot: a whole JSON number from 1. */
final class SingleOptionBallots {

    private SingleOptionBallots() {}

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
}
