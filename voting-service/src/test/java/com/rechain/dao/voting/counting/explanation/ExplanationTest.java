package com.rechain.dao.voting.counting.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An explanation says what decided the vote, in the last sentence before the outcome. */
class ExplanationTest {

    @ParameterizedTest
    @MethodSource("com.rechain.dao.voting.counting.explanation.ExplanationCase#all")
    void anOutcomeNamesWhatDecidedIt(ExplanationCase vote) {
        assertReason(vote);
    }

    @ParameterizedTest
    @EnumSource(SystemName.class)
    void withoutBallotsAReasonIsGivenToo(SystemName system) {
        assertReason(ExplanationCase.empty(system));
    }

    @ParameterizedTest
    @MethodSource("com.rechain.dao.voting.counting.explanation.ExplanationCase#ofEmptySeats")
    void anEmptySeatIsNamedWithTheRuleThatLeftItEmpty(ExplanationCase vote) {
        List<Step> steps = vote.steps();

        assertThat(steps)
                .extracting(Step::text)
                .contains(vote.sentence())
                .endsWith("Outcome: " + vote.outcome() + ".");
        assertThat(steps).extracting(Step::code).contains(vote.reason(), StepCode.SEATS_EMPTY);
        if (!vote.rules().contains("'approval'")) {
            assertThat(steps).extracting(Step::code).doesNotContain(StepCode.APPROVAL_MISSED);
        }
    }

    private static void assertReason(ExplanationCase vote) {
        List<Step> steps = vote.steps();

        assertThat(steps)
                .extracting(Step::text)
                .endsWith(vote.sentence(), "Outcome: " + vote.outcome() + ".");
        assertThat(steps).extracting(Step::code).endsWith(vote.reason(), StepCode.OUTCOME);
    }

    @Test
    void theStepSaysWhenTheOrderOfTheListDecided() {
        String document =
                ExplanationCase.all().stream()
                        .filter(vote -> vote.system() == SystemName.RANKED_CHOICE)
                        .map(vote -> vote.result().toString())
                        .filter(result -> result.contains("tieBreak"))
                        .findFirst()
                        .orElseThrow();
        // Older results name EARLIER_ROUNDS even for the first round.
        String older =
                document.replace("\"tieBreak\":\"LISTED\"", "\"tieBreak\":\"EARLIER_ROUNDS\"");

        assertThat(older).isNotEqualTo(document);
        for (String each : List.of(document, older)) {
            JsonNode result = StrictJson.parse(each).orElseThrow();
            assertThat(Explanation.of(result, List.of(), List.of()))
                    .extracting(Step::text)
                    .anyMatch(line ->
                            line.endsWith(
                                    "Elm leaves, by the order of the list among those that are level."));
        }
    }
}
