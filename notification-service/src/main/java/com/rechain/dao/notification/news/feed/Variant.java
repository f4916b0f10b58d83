package com.rechain.dao.notification.news.feed;

/** What exactly happened, for each {@code NotificationKind} that has several cases. */
public enum Variant {
    // RESULT: the outcomes of votes, named as in the events.
    SUCCEEDED,
    DEFEATED,
    NO_QUORUM,
    TIED,
    VETOED,
    SURVEY_DONE,

    // RESULT and MODERATION: the proposal was canceled. A veto can also be an outcome.
    CANCELED,

    // DELEGATION: a member has delegated weight to the recipient, or taken it back.
    GIVEN,
    TAKEN_BACK,

    // MODERATION: acts on the recipient's membership, request to join or comment; or a report.
    REMOVED,
    BANNED,
    REFUSED,
    COMMENT_HIDDEN,
    COMMENT_SHOWN,
    COMMENT_TAKEN_DOWN,
    COMMENT_REPORTED,
    MUTED,
    UNMUTED,
    // MEMBERSHIP_CHANGED: the recipient's weight or role has changed.
    WEIGHT,
    ROLE,
    // TRUSTEE: the recipient must begin or continue the key ceremony, or decrypt a result.
    BEGIN,
    CONTINUE,
    OPEN,
    // VOTE_OPENED: a candidate has withdrawn. CHANGEABLE means that ballots can be changed.
    WITHDRAWAL,
    WITHDRAWAL_CHANGEABLE
}
