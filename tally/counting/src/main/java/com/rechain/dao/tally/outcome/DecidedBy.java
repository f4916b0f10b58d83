package com.rechain.dao.tally.outcome;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Coded;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.SystemName;

/**
 * The rule or fact that decided a vote, such as the quorum or a tie. It is derived from the result
 * document and is not part of it, so it is known for old results too.
 */
public enum DecidedBy {
    /** A survey decides nothing. */
    SURVEY,
    /** Too few took part. */
    QUORUM,
    /** Enough weight was against to stop the proposal, however much was in favour. */
    OBJECTION,
    /** Too little weight was against to stop the proposal. */
    NO_OBJECTION,
    /** Enough weight was against with veto. */
    VETO,
    /** There is a tie, and the rules do not draw lots. */
    TIE,
    /** There was a tie, and the published seed decided. */
    DRAW,
    /** There is no weight in favour. Without any, nothing passes. */
    NO_SUPPORT,
    /** The share in favour was large enough, or too small. */
    APPROVAL,
    /** The minimum weight in favour is not reached. */
    MINIMUM_APPROVAL,
    /** The default option has won, which means "none of the others". */
    DEFAULT_OPTION,
    /** One option has more than all others. */
    LEAD,
    /** Options have won seats. */
    SEATS,
    /** A budget was spent on options, or no option could be funded. */
    BUDGET;

    /**
     * @param result a result document, such as {@link ResultJson} writes
     */
    public static DecidedBy of(JsonNode result) {
        return switch (Verdict.valueOf(result.path("outcome").asText())) {
            case SURVEY_DONE -> SURVEY;
            case NO_QUORUM -> QUORUM;
            case VETOED -> VETO;
            case TIED -> TIE;
            case SUCCEEDED -> success(result);
            case DEFEATED -> defeat(result);
        };
    }

    private static DecidedBy success(JsonNode result) {
        int drawn = result.path("drawn").asInt();
        if (drawn > 0 && result.at("/winners/0").asInt() == drawn) {
            return DRAW;
        }
        if (result.has("election")) {
            return SEATS;
        }
        return switch (system(result)) {
            case BASIC -> APPROVAL;
            case OPTIMISTIC -> NO_OBJECTION;
            case STV -> SEATS;
            case BUDGET -> BUDGET;
            case SINGLE_CHOICE,
                    APPROVAL,
                    WEIGHTED,
                    QUADRATIC,
                    SCORE,
                    BORDA,
                    RANKED_CHOICE,
                    COPELAND,
                    SCHULZE ->
                    LEAD;
        };
    }

    private static DecidedBy defeat(JsonNode result) {
        JsonNode quorum = result.path("quorum");
        if (quorum.path("base").asText().equals(QuorumBase.AGAINST.code()) && holds(quorum)) {
            return OBJECTION;
        }
        SystemName system = system(result);
        if (system == SystemName.BUDGET) {
            return unfunded(result.path("spending"));
        }
        boolean drawn = result.has("drawn");
        if (system == SystemName.BASIC && drawn) {
            return DRAW;
        }
        return isTie(system, result) && !drawn ? TIE : missedThreshold(result);
    }

    private static boolean isTie(SystemName system, JsonNode result) {
        JsonNode approval = result.path("approval");
        // If two thirds are required, equal weight for and against is not a tie but a defeat.
        boolean isExactlyAtThreshold =
                approval.path("left").equals(approval.path("right"))
                        && holds(result.path("minimumApproval"));
        return !result.path("tied").isEmpty()
                && isAboveZero(result.at("/cast/weight"))
                && (system != SystemName.BASIC || isExactlyAtThreshold);
    }

    private static DecidedBy missedThreshold(JsonNode result) {
        if (!hasSupport(result)) {
            return NO_SUPPORT;
        }
        if (result.has("election") || !holds(result.path("approval"))) {
            return APPROVAL;
        }
        return holds(result.path("minimumApproval")) ? DEFAULT_OPTION : MINIMUM_APPROVAL;
    }

    private static boolean hasSupport(JsonNode result) {
        SystemName system = system(result);
        if (system == SystemName.BASIC) {
            return isAboveZero(result.at("/scores/0/score"));
        }
        // In a Schulze vote, the score is the number of options beaten, which can be zero.
        return system == SystemName.SCHULZE
                ? isAboveZero(result.at("/cast/weight"))
                : result.path("scores")
                        .valueStream()
                        .anyMatch(one ->
                                isAboveZero(one.path("score")) && !hasWithdrawn(one, result));
    }

    private static boolean hasWithdrawn(JsonNode option, JsonNode result) {
        return result.at("/eligible/withdrawn")
                .valueStream()
                .anyMatch(option.path("choice")::equals);
    }

    private static DecidedBy unfunded(JsonNode spending) {
        for (JsonNode offer : spending) {
            if (!offer.path("answer").asText().equals(Trace.Answer.NOT_APPROVED.name())) {
                return BUDGET;
            }
        }
        boolean hasSupport =
                spending.valueStream().anyMatch(offer -> isAboveZero(offer.path("support")));
        return hasSupport ? APPROVAL : NO_SUPPORT;
    }

    private static boolean isAboveZero(JsonNode number) {
        return !number.asText().equals("0");
    }

    /** Whether a threshold is reached. One that the rules do not have counts as reached. */
    private static boolean holds(JsonNode bar) {
        return bar.path("holds").asBoolean(true);
    }

    private static SystemName system(JsonNode result) {
        return Coded.find(SystemName.class, result.path("system").asText()).orElseThrow();
    }
}
