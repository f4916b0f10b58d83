package com.rechain.dao.voting.counting.explanation;

/**
 * The kinds of steps in the explanation of a result. Clients choose a translation by the code, so
 * its meaning never changes.
 */
public enum StepCode {
    TURNOUT,
    SCORE,
    QUOTA,
    ROUND,
    PAIR,
    DROPPED,
    OFFER,

    // Thresholds, each with its numbers.
    QUORUM,
    VETO,
    APPROVAL,
    MINIMUM_APPROVAL,

    // Rules that keep options from winning.
    WITHDRAWN,
    NO_VOTE,
    DEFAULT_OPTION_NOT_BEATEN,
    MAJORITY_NOT_REACHED,
    MINIMUM_NOT_REACHED,
    SECOND_ROUND,
    TIE_RUNOFF,
    TIE_STANDS,
    SEATS_EMPTY,

    // Reasons that decide the vote.
    SEALED,
    DRAWN,
    SURVEY,
    QUORUM_MISSED,
    OBJECTION_REACHED,
    OBJECTION_MISSED,
    VETO_REACHED,
    LEVEL,
    LEVEL_DEFEATED,
    NO_SUPPORT,
    APPROVAL_REACHED,
    APPROVAL_MISSED,
    MINIMUM_APPROVAL_MISSED,
    DEFAULT_OPTION_AHEAD,
    AHEAD,
    SEATS_WON,
    SEATS_OPEN,
    BUDGET_GRANTED,
    BUDGET_UNUSED,

    OUTCOME
}
