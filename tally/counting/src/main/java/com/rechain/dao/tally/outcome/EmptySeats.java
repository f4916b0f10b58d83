package com.rechain.dao.tally.outcome;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.stream.Stream;

/**
 * Seats that an election has left empty for one reason. Like {@link DecidedBy}, this is derived
 * from the result, and is not part of it.
 */
public record EmptySeats(Cause reason, int seats) {

    /** Why seats stay empty. */
    public enum Cause {
        /** Candidates are tied for these seats. */
        TIE,
        /** A second round is held for them. */
        SECOND_ROUND,
        /**
         * The other candidates have no vote, miss a threshold, or do not beat the default option.
         */
        TOO_FEW_VOTES,
        /** Too few candidates are left after withdrawals. */
        WITHDRAWN,
        /** There were fewer candidates than seats. */
        NO_CANDIDATE
    }

    /**
     * Lists a result's empty seats; none if the vote is no election, or decided nothing.
     *
     * @param result a result document, such as {@link ResultJson} writes
     */
    public static List<EmptySeats> of(Rules rules, JsonNode result) {
        Verdict verdict = Verdict.valueOf(result.path("outcome").asText());
        if (!rules.isElection() || verdict == Verdict.NO_QUORUM || verdict == Verdict.SURVEY_DONE) {
            return List.of();
        }
        int candidates = rules.candidates(result.path("scores").size()).size();
        int sought = Math.min(rules.seats(), candidates);
        int stillSought = Math.min(sought, candidates - result.at("/eligible/withdrawn").size());
        return Stream.of(
                        new EmptySeats(
                                causeInCount(result), stillSought - result.path("winners").size()),
                        new EmptySeats(Cause.WITHDRAWN, sought - stillSought),
                        new EmptySeats(Cause.NO_CANDIDATE, rules.seats() - sought))
                .filter(empty -> empty.seats() > 0)
                .toList();
    }

    private static Cause causeInCount(JsonNode result) {
        if (result.path("election").has("secondRound")) {
            return Cause.SECOND_ROUND;
        }
        return result.path("tied").isEmpty() ? Cause.TOO_FEW_VOTES : Cause.TIE;
    }
}
