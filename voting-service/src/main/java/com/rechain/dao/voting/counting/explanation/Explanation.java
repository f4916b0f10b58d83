package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.tally.outcome.Verdict;
import java.util.ArrayList;
import java.util.List;

/** Explains the arithmetic of a result step by step. */
public final class Explanation {
    private Explanation() {}

    /**
     * The steps in their order.
     *
     * @param result a certified document
     * @param grounds the reasons why options did not win
     * @param empty the seats that stay empty, with their causes
     */
    public static List<Step> of(JsonNode result, List<Ground> grounds, List<EmptySeats> empty) {
        List<Step> steps = new ArrayList<>();
        steps.add(Step.Turnout.of(result));
        if (!result.has("sealed")) {
            result.path("scores").forEach(score -> steps.add(Step.Score.of(score)));
        }
        if (result.has("quota")) {
            steps.add(new Step.Quota(result.path("quota").asText()));
        }
        steps.addAll(RoundStep.all(result));
        steps.addAll(PairStep.all(result));
        steps.addAll(DroppedStep.all(result));
        steps.addAll(OfferStep.all(result));
        steps.addAll(BarStep.all(result));
        grounds.forEach(ground -> steps.add(ReasonStep.of(ground, result)));
        empty.forEach(seats -> steps.add(EmptyStep.of(seats)));
        steps.addAll(ReasonStep.all(result, grounds));
        steps.add(new Step.Outcome(Verdict.valueOf(result.path("outcome").asText())));
        return steps;
    }
}
