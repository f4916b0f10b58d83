package com.rechain.dao.notification.mail.queue;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A mail that the caller has to send. No other instance does so until the lease ends.
 *
 * @param kind {@link #NOTIFICATIONS}, {@link #LINK_BALLOT}, or the kind of a mail that user-service
 *     asked for
 * @param address null if it goes to the address that the account has confirmed
 * @param tries how often it was tried, with this time
 * @param expiresAt until when its link can be used; null if it has none
 * @param claimedUntil identifies the lease. If another lease has replaced it, the result is ignored
 * @param causedPause whether an earlier try has paused the queue
 * @param delayReported whether the inviter was told that a pause delays it
 */
public record ClaimedMail(
        UUID id,
        String kind,
        @Nullable UUID accountId,
        @Nullable String address,
        @Nullable String locale,
        @Nullable UUID linkId,
        Map<String, String> values,
        int tries,
        Instant giveUpAt,
        @Nullable Instant expiresAt,
        Instant claimedUntil,
        boolean causedPause,
        boolean delayReported) {
    /** The kind of mails about notifications. */
    static final String NOTIFICATIONS = "NOTIFICATIONS";

    /** The kind of mails that confirm a ballot which was cast with a personal link. */
    public static final String LINK_BALLOT = "LINK_BALLOT";

    public ClaimedMail {
        values = Map.copyOf(values);
    }

    ClaimedMail withLease(Instant until) {
        return new ClaimedMail(
                id,
                kind,
                accountId,
                address,
                locale,
                linkId,
                values,
                tries,
                giveUpAt,
                expiresAt,
                until,
                causedPause,
                delayReported);
    }

    public boolean isAboutNotifications() {
        return kind.equals(NOTIFICATIONS);
    }

    /** Whether the account is a wallet. Only their ids are UUIDs of version 8. */
    public boolean isForWallet() {
        return accountId != null && accountId.version() == 8;
    }
}
