package com.rechain.dao.notification.mail.queue;

/** A mail with the result of trying to send it. */
public record AttemptedMail(ClaimedMail mail, SendResult result) {}
