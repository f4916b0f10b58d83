package com.rechain.dao.notification.facts.kind;

/** A notification about a vote, or a part of one, that only some kinds of votes send. */
public enum VoteMessage {
    /** Voting has begun. */
    OPENING,
    /** The opening goes to the whole audience, not only to voters without a ballot. */
    OPENING_WITHOUT_BALLOT_CHECK,
    /** The scheduled reminder, and reminders that admins request. */
    REMINDER,
    /** The vote has a result, or was canceled. */
    RESULT,
    /** A candidate has withdrawn. */
    WITHDRAWAL,
    /** The planned end of the vote, in chat messages. */
    END_TIME,
    /** The personal link in mails, which lets the reader vote without signing in. */
    BALLOT_LINK
}
