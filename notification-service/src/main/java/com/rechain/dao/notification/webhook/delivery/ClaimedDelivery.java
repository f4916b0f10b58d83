package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.webhook.WebhookFormat;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A delivery that this instance has leased for sending. Others skip it until the lease ends.
 *
 * @param tries the number of attempts, including this one; reset when an admin resends it
 * @param claimedUntil identifies the lease. If another lease has replaced it, the result is only
 *     logged
 */
record ClaimedDelivery(
        UUID id,
        UUID spaceId,
        Target target,
        String body,
        int tries,
        int attempt,
        Instant claimedUntil) {

    /** The webhook as it was when the delivery was claimed, with its unmasked URL. */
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
