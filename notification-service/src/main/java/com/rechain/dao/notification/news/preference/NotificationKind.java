package com.rechain.dao.notification.news.preference;

/** The topic of a notification, with its default mail timing. "I" is the recipient. */
public enum NotificationKind {
    /** Someone invites me to a space. */
    INVITED(Timing.AT_ONCE),
    /** I have become a member of a space. */
    JOINED(Timing.AT_ONCE),
    /** Someone asks to join a space that I manage. */
    JOIN_REQUESTED(Timing.DAILY),
    /** A vote has begun in which I can vote, or a candidate has withdrawn from it. */
    VOTE_OPENED(Timing.AT_ONCE),
    /** I have not voted, and the vote ends soon or an admin reminds me. */
    VOTE_ENDS_SOON(Timing.AT_ONCE),
    /** A vote in which I could vote has a result, or was canceled. */
    RESULT(Timing.AT_ONCE),
    /** Someone has delegated weight to me, or taken it back. */
    DELEGATION(Timing.AT_ONCE),
    /** Someone has replied to my comment. */
    REPLY(Timing.DAILY),
    /** Someone has mentioned me in a comment. */
    MENTION(Timing.AT_ONCE),
    /** A moderator has acted on something of mine. */
    MODERATION(Timing.AT_ONCE),
    /** An action of a proposal has failed, in a space that I manage or for a proposal of mine. */
    EXECUTION_FAILED(Timing.AT_ONCE),
    /** Someone else or a proposal has changed my weight or my role. */
    MEMBERSHIP_CHANGED(Timing.AT_ONCE),
    /** I am needed as a trustee of secret votes. */
    TRUSTEE(Timing.AT_ONCE);

    private final Timing mail;

    NotificationKind(Timing mail) {
        this.mail = mail;
    }

    /** Whether this kind of news is useful only while the vote is open. */
    public boolean asksToVote() {
        return this == VOTE_OPENED || this == VOTE_ENDS_SOON;
    }

    /** The timings for people without a preference. The app shows everything at once. */
    ChannelTimings byDefault() {
        return new ChannelTimings(Timing.AT_ONCE, mail);
    }
}
