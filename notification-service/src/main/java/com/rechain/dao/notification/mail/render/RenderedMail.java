package com.rechain.dao.notification.mail.render;

import org.jspecify.annotations.Nullable;

/**
 * A mail that is ready to be sent.
 *
 * @param senderPrefix text before the sender's name, as in "Harbour via"; may be empty
 * @param unsubscribeUrl the page to unsubscribe from such mails; null for mandatory mails
 * @param calendar an iCalendar object to attach
 */
public record RenderedMail(
        String address,
        String senderPrefix,
        String subject,
        String text,
        String html,
        @Nullable String unsubscribeUrl,
        @Nullable String calendar) {

    public RenderedMail(
            String address,
            String senderPrefix,
            String subject,
            String text,
            String html,
            @Nullable String unsubscribeUrl) {
        this(address, senderPrefix, subject, text, html, unsubscribeUrl, null);
    }

    public RenderedMail withCalendar(@Nullable String entry) {
        return new RenderedMail(address, senderPrefix, subject, text, html, unsubscribeUrl, entry);
    }
}
