package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.Trace.Drop;
import java.util.List;
import java.util.Locale;

/**
 * A step in the explanation of a result: an option lost against the default option, which stands
 * for "none of the others", and was dropped.
 */
record DroppedStep(int choice, String label, Drop by) implements Step {

    static List<DroppedStep> all(JsonNode result) {
        return result.path("dropped").valueStream().map(drop -> of(result, drop)).toList();
    }

    private static DroppedStep of(JsonNode result, JsonNode drop) {
        int choice = drop.path("choice").asInt();
        return new DroppedStep(
                choice, Option.label(result, choice), Drop.valueOf(drop.path("by").asText()));
    }

    @Override
    public StepCode code() {
        return StepCode.DROPPED;
    }

    @Override
    public String text() {
        return "%s is dropped: it has not its %s over the default option."
                .formatted(label, by.name().toLowerCase(Locale.ROOT));
    }
}
