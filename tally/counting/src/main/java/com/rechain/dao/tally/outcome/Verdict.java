package com.rechain.dao.tally.outcome;

/** The outcome of a vote. */
public enum Verdict {
    SUCCEEDED,
    DEFEATED,
    NO_QUORUM,
    TIED,
    /** Enough weight was against with veto. */
    VETOED,
    /** It was a survey, which decides nothing. */
    SURVEY_DONE
}
