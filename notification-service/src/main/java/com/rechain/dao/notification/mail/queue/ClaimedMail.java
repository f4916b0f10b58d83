package com.rechain.dao.notification.mail.queue;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A mail that this instance has leased for sending. Others skip it until the lease ends.
 *
 * @param kind {@link #NOTIFICATIONS}, {@link #LINK_BALLOT}, a meeting or invitee mail, or the kind
 *     of a mail that user-service requested
 * @param address null if it goes to the account's confirmed mail address
 * @param tries the number of attempts, including this one
 * @param giveUpAt the earliest time at which a failing mail is given up
 * @param expiresAt when its link expires; null if it has none
 * @param claimedUntil the end of the lease. A send result is ignored if this has changed
 * @param causedPause whether an earlier attempt paused the queue
 * @param delayReported whether a delay by a paused queue was reported to the inviter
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

    /** Whether the account is a wallet account. Only those have version 8 UUIDs. */
    public boolean isForWallet() {
        return accountId != null && accountId.version() == 8;
    }
}
