package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.Trace.Answer;
import com.rechain.dao.tally.rules.Method.TieBreak;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step in the explanation of a budget vote: whether an option was funded when its turn came.
 *
 * @param left the money that was left when its turn came
 * @param tieBreak the rule that put it before others with equal support, if there were any
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
record OfferStep(
        int choice,
        String label,
        String support,
        String cost,
        String left,
        Answer answer,
        @Nullable TieBreak tieBreak)
        implements Step {

    static List<OfferStep> all(JsonNode result) {
        return result.path("spending").valueStream().map(offer -> of(result, offer)).toList();
    }

    private static OfferStep of(JsonNode result, JsonNode offer) {
        int choice = offer.path("choice").asInt();
        return new OfferStep(
                choice,
                Option.label(result, choice),
                offer.path("support").asText(),
                offer.path("cost").asText(),
                offer.path("left").asText(),
                Answer.valueOf(offer.path("answer").asText()),
                TieBreaks.in(offer));
    }

    @Override
    public StepCode code() {
        return StepCode.OFFER;
    }

    @Override
    public String text() {
        return "%s, supported by %s, costs %s of %s that are left: %s%s."
                .formatted(
                        label,
                        support,
                        cost,
                        left,
                        sentence(answer),
                        tieBreak == null ? "" : "; its turn came " + TieBreaks.by(tieBreak));
    }

    private static String sentence(Answer answer) {
        return switch (answer) {
            case FUNDED -> "funded";
            case TOO_DEAR -> "not funded, it does not fit";
            case AFTER_THE_END -> "not funded, one before it did not fit";
            case NOT_APPROVED -> "not funded, too few approve of it";
        };
    }
}
