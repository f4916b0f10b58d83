package com.rechain.dao.voting.meeting.floor;

/** The phase of a meeting's vote. */
public enum FloorPhase {
    PENDING,
    ACTIVE,
    /** The vote has ended, and waits for the tellers to enter the paper ballots. */
    PAPER,
    TALLYING,
    CLOSED,
    HELD,
    CANCELED;

    public boolean isOpen() {
        return this == PENDING || this == ACTIVE;
    }
}
