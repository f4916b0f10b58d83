package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.news.preference.NotificationKind;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A {@link NotificationEvent} as it is stored for one recipient.
 *
 * @param shownAt when the app began to show it; null if it is not shown in the app
 * @param mailId the mail that contains it; null if there is none
 * @param knownSpaceName the space's name when a non-member last saw it; null for members
 */
public record Notification(
        UUID id,
        UUID accountId,
        NotificationEvent news,
        Instant createdAt,
        @Nullable Instant shownAt,
        @Nullable Instant readAt,
        @Nullable UUID mailId,
        @Nullable String knownSpaceName) {
    /** The space name to show: the name that a non-member last saw, or else the current one. */
    public @Nullable String spaceName(@Nullable SpaceName present) {
        return knownSpaceName != null || present == null ? knownSpaceName : present.name();
    }

    public Notification withKind(NotificationKind kind) {
        return new Notification(
                id,
                accountId,
                news.withKind(kind),
                createdAt,
                shownAt,
                readAt,
                mailId,
                knownSpaceName);
    }
}
