package com.rechain.dao.notification.mail.smtp;

/** Callbacks for the last SMTP step, after which {@link MailSender} cannot abort a mail. */
public interface SendListener {
    /** Called before the end of the mail is sent. If it returns false, the mail is abandoned. */
    boolean mayFinish();

    /** Called after each timeout in which the server had the whole mail and did not reply. */
    void stillWaiting();
}
