package com.rechain.dao.notification.mail.queue;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A mail that is sent regardless of preferences, such as one to confirm an address.
 *
 * @param kind which mail, such as {@code CONFIRM_ADDRESS}
 * @param address null for the address that the account has confirmed
 * @param linkId the link that the mail is about; null if it has none
 * @param values texts for the placeholders in the mail
 * @param expiresAt when the mail becomes useless; null if it does not
 */
public record MailRequest(
        UUID id,
        String kind,
        @Nullable UUID accountId,
        @Nullable String address,
        @Nullable String locale,
        @Nullable UUID linkId,
        Map<String, String> values,
        @Nullable Instant expiresAt) {
    public MailRequest {
        values = Map.copyOf(values);
    }
}
