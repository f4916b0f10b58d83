package com.rechain.dao.notification.news.feed;

/** The case of a notification, for the kinds that have several. */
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

    // DELEGATION
    GIVEN,
    TAKEN_BACK,

    // MODERATION
    REMOVED,
    BANNED,
    REFUSED,
    COMMENT_HIDDEN,
    COMMENT_SHOWN,
    COMMENT_TAKEN_DOWN,
    COMMENT_REPORTED,
    MUTED,
    UNMUTED,
    // MEMBERSHIP_CHANGED
    WEIGHT,
    ROLE,
    // TRUSTEE
    BEGIN,
    CONTINUE,
    OPEN,
    // VOTE_OPENED: a candidate has withdrawn. CHANGEABLE means that ballots can be changed.
    WITHDRAWAL,
    WITHDRAWAL_CHANGEABLE
}
