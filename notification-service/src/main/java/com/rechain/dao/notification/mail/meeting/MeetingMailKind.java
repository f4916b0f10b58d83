package com.rechain.dao.notification.mail.meeting;

/** The mails about a meeting. */
public enum MeetingMailKind {
    NOTICE,
    /** A postal meeting ends soon. */
    REMINDER,
    /** A postal meeting ends later. */
    EXTENDED,
    CANCELED,
    /** The results, and each ballot in the reader's name. */
    RESULTS,
    LINK_USED,
    CODE_USED;

    /** Whether a reader who has turned off such mail is left out. */
    public boolean followsPreferences(boolean isInvitee) {
        return isInvitee ? this != NOTICE && this != CANCELED : this == REMINDER;
    }

    public boolean hasCalendar() {
        return this == NOTICE || this == EXTENDED || this == CANCELED;
    }

    /** Whether the mail is useless once the meeting is over or called off. */
    public boolean asksToTakePart() {
        return this == NOTICE || this == REMINDER || this == EXTENDED;
    }
}
