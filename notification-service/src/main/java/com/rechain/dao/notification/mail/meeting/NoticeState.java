package com.rechain.dao.notification.mail.meeting;

/** The delivery state of one person's meeting notice. */
public enum NoticeState {
    WAITING,
    /** The SMTP server has accepted it. */
    SENT,
    NO_ADDRESS,
    /** Several attempts have failed, and more will follow. */
    DELAYED,
    REFUSED,
    GIVEN_UP,
    /** Not sent: the person had left or had no mail address any more, or the meeting was over. */
    DROPPED,
    /** Sending mail is turned off on this platform. */
    TURNED_OFF,
    /** The person was added or invited after the notice. This state is computed, not stored. */
    ADDED_LATER
}
