package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.Comparison;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A step in the explanation of a result: a threshold such as the quorum. It is reached if {@code
 * measured × denominator} is more than, or at least, {@code whole × numerator}.
 *
 * @param base what was measured
 * @param left the first product
 * @param right the second product
 * @param holds whether the threshold is reached
 */
record BarStep(
        StepCode code,
        String base,
        String measured,
        String denominator,
        String left,
        Comparison comparison,
        String whole,
        String numerator,
        String right,
        boolean holds)
        implements Step {
    /** The fields of a result with thresholds, in the order in which they are explained. */
    private static final List<Map.Entry<String, StepCode>> FIELDS =
            List.of(
                    Map.entry("quorum", StepCode.QUORUM),
                    Map.entry("veto", StepCode.VETO),
                    Map.entry("approval", StepCode.APPROVAL),
                    Map.entry("minimumApproval", StepCode.MINIMUM_APPROVAL));

    static List<BarStep> all(JsonNode result) {
        return FIELDS.stream()
                .filter(field -> result.has(field.getKey()))
                .map(field -> of(field.getValue(), result.path(field.getKey())))
                .toList();
    }

    private static BarStep of(StepCode code, JsonNode bar) {
        return new BarStep(
                code,
                bar.path("base").asText(),
                bar.path("measured").asText(),
                bar.path("denominator").asText(),
                bar.path("left").asText(),
                Comparison.valueOf(bar.path("comparison").asText()),
                bar.path("whole").asText(),
                bar.path("numerator").asText(),
                bar.path("right").asText(),
                bar.path("holds").asBoolean());
    }

    @Override
    public String text() {
        return "%s over %s: %s × %s = %s must be %s %s × %s = %s: %s."
                .formatted(
                        name(),
                        base,
                        measured,
                        denominator,
                        left,
                        comparison == Comparison.GT ? "more than" : "at least",
                        whole,
                        numerator,
                        right,
                        holds ? "it is" : "it is not");
    }

    /** The code in words, such as "Minimum approval". */
    private String name() {
        String words = code.name().replace('_', ' ');
        return words.charAt(0) + words.substring(1).toLowerCase(Locale.ROOT);
    }
}
