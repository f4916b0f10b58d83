package com.rechain.dao.notification.mail.meeting;

/** The fate of one person's notice. */
public enum NoticeState {
    WAITING,
    /** The SMTP server has accepted it. */
    SENT,
    NO_ADDRESS,
    /** Several tries have failed, and more follow. */
    DELAYED,
    REFUSED,
    GIVEN_UP,
    /**
     * The person had left or lost the address, or the meeting was over, before it could be sent.
     */
    DROPPED,
    /** The platform sends no mail. */
    TURNED_OFF,
    /** The person was added or invited after the notice. It is never stored. */
    ADDED_LATER
}
