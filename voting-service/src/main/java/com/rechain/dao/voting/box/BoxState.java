package com.rechain.dao.voting.box;

/**
 * The stored state of a vote's ballot box. The phase that voters see also depends on the time:
 * {@link BoxStatus#phaseAt}.
 */
public enum BoxState {
    /** The electorate is not frozen yet. */
    WAITING,
    /** Ballots are accepted within the window. */
    OPEN,
    /** The vote has ended, and waits for the tellers to enter the paper ballots. */
    AWAITING_PAPER,
    /** Ballots are no longer accepted; they are being recounted. */
    TALLYING,
    /** The ballots of a secret vote are final; their totals are being added up and decrypted. */
    DECRYPTING,
    /** The result is certified. */
    CLOSED,
    /**
     * The recount differed from the counters: nothing is published until an operator has checked
     * it.
     */
    HELD,
    CANCELED
}
