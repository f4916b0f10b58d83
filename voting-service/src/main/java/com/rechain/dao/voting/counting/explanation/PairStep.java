package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A step in the explanation of a ranked vote: the head-to-head comparison of two options. */
record PairStep(Side first, Side second) implements Step {
    // With more options there are too many pairs to read; the document still has them all.
    private static final int MAX_OPTIONS = 12;

    /**
     * One of the two options.
     *
     * @param weight the weight of the ballots that rank it above the other
     * @param path the strength of the strongest path from it to the other; null in systems without
     *     paths
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Side(int choice, String label, String weight, @Nullable String path) {
        /** The option with this number, from 1, against another. */
        static Side of(JsonNode result, int choice, int other) {
            JsonNode path = result.path("paths").path(choice - 1).path(other - 1);
            return new Side(
                    choice,
                    Option.label(result, choice),
                    result.path("pairs").path(choice - 1).path(other - 1).asText(),
                    path.isMissingNode() ? null : path.asText());
        }
    }

    static List<PairStep> all(JsonNode result) {
        int options = result.path("pairs").size();
        List<PairStep> pairs = new ArrayList<>();
        for (int i = 1; i <= options && options <= MAX_OPTIONS; i++) {
            for (int j = i + 1; j <= options; j++) {
                pairs.add(new PairStep(Side.of(result, i, j), Side.of(result, j, i)));
            }
        }
        return pairs;
    }

    @Override
    public StepCode code() {
        return StepCode.PAIR;
    }

    @Override
    public String text() {
        return "%s against %s: %s to %s%s."
                .formatted(
                        first.label(),
                        second.label(),
                        first.weight(),
                        second.weight(),
                        first.path() == null
                                ? ""
                                : "; strongest paths %s to %s"
                                        .formatted(first.path(), second.path()));
    }
}
