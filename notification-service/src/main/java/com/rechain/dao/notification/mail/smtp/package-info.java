/**
 * Delivers one mail to the SMTP server. {@link com.rechain.dao.notification.mail.smtp.MailSender}
 * encodes it as a {@link com.rechain.dao.notification.mail.smtp.MimeMail} and sends it over a
 * {@link com.rechain.dao.notification.mail.smtp.SmtpConnection}. {@link
 * com.rechain.dao.notification.mail.smtp.SmtpFailure} decides whether a failure concerns the
 * recipient, this mail, or all mail; {@link com.rechain.dao.notification.mail.smtp.RejectionStreak}
 * also takes earlier replies into account.
 */
@NullMarked
package com.rechain.dao.notification.mail.smtp;

import org.jspecify.annotations.NullMarked;
