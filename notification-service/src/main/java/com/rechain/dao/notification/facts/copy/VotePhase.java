package com.rechain.dao.notification.facts.copy;

/** How far the vote on a proposal has come. */
public enum VotePhase {
    /** Voting has not begun. */
    PUBLISHED,
    /** Voting has begun, and there is no result yet. */
    OPEN,
    /** The result is certified, or the proposal was canceled. */
    OVER
}
