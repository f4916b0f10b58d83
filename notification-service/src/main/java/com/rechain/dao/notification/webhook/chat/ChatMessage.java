package com.rechain.dao.notification.webhook.chat;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message for any chat. Its texts are unescaped, and may contain any user input.
 *
 * @param link the URL that the title links to
 * @param text the sentences below the title; may be empty
 * @param end null unless the message says when voting ends
 */
public record ChatMessage(String title, String link, String text, @Nullable End end) {
    /** The end of a vote. Each chat shows it after the label, in the reader's time zone. */
    record End(String label, Instant at) {}
}
