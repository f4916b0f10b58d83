package com.rechain.dao.notification.mail.meeting;

/** The mails about a meeting. */
public enum MeetingMailKind {
    /** The formal invitation, with the agenda. */
    NOTICE,
    /** The postal deadline is near. */
    REMINDER,
    /** The postal deadline was extended. */
    EXTENDED,
    CANCELED,
    /** The results, and each ballot cast in the recipient's name. */
    RESULTS,
    /** A security notice that a personal meeting link was used. No handler queues it now. */
    LINK_USED,
    /** A security notice that the code in a member's printed letter was first used. */
    CODE_USED,
    /** The whole notice again, after a correction or a postponement. */
    CORRECTED,
    /** An addendum was added to the minutes. */
    ADDENDUM,
    /** Tells the proxy holder that a member has given them a proxy. */
    PROXY_GIVEN,
    PROXY_ENDED,
    /** Tells a member that an officer has entered a proxy in their name. */
    PROXY_ENTERED;

    public boolean hasAgenda() {
        return this == NOTICE || this == CORRECTED;
    }

    /** Whether the mail is skipped for a recipient who has turned such mails off. */
    public boolean followsPreferences(boolean isInvitee) {
        return isInvitee ? !hasAgenda() && this != CANCELED : this == REMINDER;
    }

    public boolean hasCalendar() {
        return hasAgenda() || this == EXTENDED || this == CANCELED;
    }

    /** Whether the mail is useless once the meeting is over or called off. */
    public boolean asksToTakePart() {
        return hasAgenda() || this == REMINDER || this == EXTENDED || this == PROXY_GIVEN;
    }
}
