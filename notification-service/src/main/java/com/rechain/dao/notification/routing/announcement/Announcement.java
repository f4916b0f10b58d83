package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.news.feed.NotificationEvent;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A notification event for many recipients, leased by one instance.
 *
 * @param handles the people whom a comment mentions; empty for other news
 * @param toldUntil the id of the last person notified so far; null before the first page
 * @param leasedUntil identifies the lease. If another lease has replaced it, nothing is stored
 */
record Announcement(
        UUID id,
        NotificationEvent news,
        List<String> handles,
        @Nullable UUID toldUntil,
        Instant leasedUntil) {
    Announcement {
        handles = List.copyOf(handles);
    }

    UUID spaceId() {
        return Objects.requireNonNull(news.spaceId(), "An announcement has a space");
    }

    UUID proposalId() {
        return Objects.requireNonNull(news.proposalId(), "An announcement has a proposal");
    }

    Announcement continued(UUID until, Instant lease) {
        return new Announcement(id, news, handles, until, lease);
    }
}
