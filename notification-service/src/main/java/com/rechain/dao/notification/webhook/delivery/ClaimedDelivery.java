package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.webhook.WebhookFormat;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A webhook delivery leased by this instance. Others skip it until the lease ends.
 *
 * @param tries attempts counted for the retry limit, with this one; reset by an admin's resend
 * @param attempt this attempt's number in the delivery's history, from 1; never reset
 * @param claimedUntil the end of the lease. If it has changed, the result is only logged
 */
record ClaimedDelivery(
        UUID id,
        UUID spaceId,
        Target target,
        String body,
        int tries,
        int attempt,
        Instant claimedUntil) {

    /**
     * The webhook as it was when the delivery was claimed, with its unmasked URL.
     *
     * @param heldUntil the end of the pause that a chat requested with Retry-After, if any
     */
    record Target(
            UUID id,
            long version,
            String url,
            WebhookFormat format,
            Language language,
            boolean active,
            @Nullable Instant heldUntil) {
        @Override
        public String toString() {
            return "webhook " + id;
        }
    }
}
