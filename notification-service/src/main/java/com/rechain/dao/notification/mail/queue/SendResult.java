package com.rechain.dao.notification.mail.queue;

/** The result of trying to send a mail once. */
public sealed interface SendResult {
    /** The SMTP server has accepted the mail. */
    record Sent() implements SendResult {}

    /** The attempt failed, and another can succeed later. */
    record Delayed(String why) implements SendResult {}

    /** The SMTP server has said no. The cause can be this mail, or a limit of the account. */
    record Rejected(String why) implements SendResult {}

    /**
     * The SMTP server takes no mail from us: it is unreachable, or refuses the account or the
     * sender. The try does not count.
     *
     * @param mayBeThisMail whether the recipient or the content can have caused such a reply too
     */
    record Paused(String why, boolean mayBeThisMail) implements SendResult {}

    /** The mail was not tried, and is due again at once. */
    record Postponed(String why) implements SendResult {}

    /** The SMTP server refuses the address for good. */
    record Refused(String why) implements SendResult {}

    /** There is no reason to send the mail any more, or no address. */
    record Dropped(String why) implements SendResult {}
}
