package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.webhook.WebhookFormat;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A delivery that the caller has to send. No other instance does so until the lease ends.
 *
 * @param tries how often it was tried since an admin last asked for it, with this time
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

    /** The webhook as it was when the delivery was claimed, with its whole address. */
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
