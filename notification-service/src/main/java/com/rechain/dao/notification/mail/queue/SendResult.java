package com.rechain.dao.notification.mail.queue;

/** The result of trying to send a mail once. */
public sealed interface SendResult {
    /** The SMTP server has accepted the mail. */
    record Sent() implements SendResult {}

    /** The attempt failed, and another can succeed later. */
    record Delayed(String why) implements SendResult {}

    /** The server rejected the mail, because of its content or recipient, or a sending limit. */
    record Rejected(String why) implements SendResult {}

    /**
     * The SMTP server accepts no mail from us: it is unreachable, or refuses the account or the
     * sender. This does not count as an attempt.
     *
     * @param mayBeThisMail whether this mail's recipient or content could also be the cause
     */
    record Paused(String why, boolean mayBeThisMail) implements SendResult {}

    /** The mail was not tried, and is due again at once. */
    record Postponed(String why) implements SendResult {}

    /** The SMTP server permanently refuses the recipient's address. */
    record Refused(String why) implements SendResult {}

    /** The mail is outdated or unwanted, or there is no mail address. */
    record Dropped(String why) implements SendResult {}
}
