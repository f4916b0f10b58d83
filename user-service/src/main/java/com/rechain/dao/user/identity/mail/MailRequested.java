package com.rechain.dao.user.identity.mail;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The event {@code mail.requested.v1}, which asks notification-service to send a mail.
 *
 * @param linkId the link in the mail; null for a mail without one
 * @param kind selects the mail template
 * @param locale the language of the mail, as a BCP 47 tag; null if it is not known
 * @param values the template values, such as {@code handle}
 * @param expiresAt when the link expires; null for a mail without one
 */
public record MailRequested(
        UUID mailId,
        @Nullable UUID linkId,
        String kind,
        String address,
        @Nullable UUID accountId,
        @Nullable String locale,
        Map<String, String> values,
        Instant requestedAt,
        @Nullable Instant expiresAt) {
    static final String TYPE = "mail.requested.v1";

    public MailRequested {
        values = Map.copyOf(values);
    }
}
