package com.rechain.dao.voting.box;

/**
 * The state of a box in its row. The phase that voters see also depends on the time: {@link
 * BoxStatus#phaseAt}.
 */
public enum BoxState {
    /** The electorate is not frozen yet. */
    WAITING,
    /** Ballots are accepted within the window. */
    OPEN,
    /** The vote has ended, and waits for the sheet of its tellers. */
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
