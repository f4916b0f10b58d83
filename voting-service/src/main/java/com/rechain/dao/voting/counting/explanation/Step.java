package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * One step of the explanation of a result. Its sentence uses only its own fields. Null fields are
 * omitted from the JSON, except in rounds and offers, whose contract requires them.
 */
@JsonPropertyOrder({"code", "text"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public sealed interface Step
        permits Step.Turnout,
                Step.Score,
                Step.Quota,
                RoundStep,
                PairStep,
                DroppedStep,
                OfferStep,
                BarStep,
                ReasonStep,
                EmptyStep,
                Step.Outcome {

    @JsonProperty("code")
    StepCode code();

    /** The step as an English sentence. */
    @JsonProperty("text")
    String text();

    /**
     * How many voted, and how many could have voted.
     *
     * @param represented how many more were represented; null unless the quorum counts them
     * @param presentVoters how many attended, in person or by proxy; null outside meetings
     */
    record Turnout(
            String ballots,
            String weight,
            String eligibleVoters,
            String eligibleWeight,
            @Nullable String represented,
            @Nullable String presentVoters,
            @Nullable String presentWeight)
            implements Step {
        static Turnout of(JsonNode result) {
            return new Turnout(
                    result.at("/cast/ballots").asText(),
                    result.at("/cast/weight").asText(),
                    result.at("/eligible/voters").asText(),
                    result.at("/eligible/weight").asText(),
                    result.at("/eligible/represented").textValue(),
                    result.at("/eligible/present/voters").textValue(),
                    result.at("/eligible/present/weight").textValue());
        }

        @Override
        public StepCode code() {
            return StepCode.TURNOUT;
        }

        @Override
        public String text() {
            String cast =
                    "%s ballots with a weight of %s were cast; %s voters with a weight of %s could have."
                            .formatted(ballots, weight, eligibleVoters, eligibleWeight);
            if (presentVoters != null) {
                cast +=
                        " %s with a weight of %s were present or represented."
                                .formatted(presentVoters, presentWeight);
            }
            return represented == null
                    ? cast
                    : cast
                            + " Delegates represented %s of those who did not vote."
                                    .formatted(represented);
        }
    }

    /** The score of an option. */
    record Score(int choice, String label, String score) implements Step {
        static Score of(JsonNode score) {
            return new Score(
                    score.path("choice").asInt(),
                    score.path("label").asText(),
                    score.path("score").asText());
        }

        @Override
        public StepCode code() {
            return StepCode.SCORE;
        }

        @Override
        public String text() {
            return "%s: %s.".formatted(label, score);
        }
    }

    /** The weight that wins a seat. */
    record Quota(String quota) implements Step {
        @Override
        public StepCode code() {
            return StepCode.QUOTA;
        }

        @Override
        public String text() {
            return "A seat takes %s.".formatted(quota);
        }
    }

    /** How the vote ended. */
    record Outcome(Verdict outcome) implements Step {
        @Override
        public StepCode code() {
            return StepCode.OUTCOME;
        }

        @Override
        public String text() {
            return "Outcome: %s.".formatted(outcome);
        }
    }
}
