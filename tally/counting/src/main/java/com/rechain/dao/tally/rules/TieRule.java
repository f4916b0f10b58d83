package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;

/** The outcome of an exact tie. */
public enum TieRule implements Coded {
    /** The proposal is defeated. */
    DEFEAT,
    /** Nothing changes and the outcome says that it was a tie. */
    STATUS_QUO,
    /** The outcome is a tie, and another vote is held among the tied options. */
    RUNOFF,
    /** A draw decides, by a seed that was published before the vote. */
    SEEDED_DRAW
}
