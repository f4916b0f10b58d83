package com.rechain.dao.notification.mail.meeting;

/** The mails about a meeting. */
public enum MeetingMailKind {
    NOTICE,
    /** A postal meeting ends soon. */
    REMINDER,
    /** The postal deadline was extended. */
    EXTENDED,
    CANCELED,
    /** The results, and each ballot in the reader's name. */
    RESULTS,
    LINK_USED,
    CODE_USED,
    /** The whole notice again, after a correction or a postponement. */
    CORRECTED,
    ADDENDUM,
    /** To the holder of a proxy. */
    PROXY_GIVEN,
    PROXY_ENDED,
    /** To a member whose proxy an officer has entered. */
    PROXY_ENTERED;

    public boolean hasAgenda() {
        return this == NOTICE || this == CORRECTED;
    }

    /** Whether a reader who has turned off such mail is left out. */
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
