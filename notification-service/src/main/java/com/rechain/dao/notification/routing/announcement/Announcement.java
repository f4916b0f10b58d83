package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.news.feed.NotificationEvent;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A queued notification for many recipients, delivered page by page by the instance that leases it.
 *
 * @param handles the user names that a comment mentions; empty for other kinds
 * @param lastNotifiedId the paging cursor: the id of the last person notified; null at first
 * @param leasedUntil the end of the lease. Progress is stored only if this is unchanged
 */
record Announcement(
        UUID id,
        NotificationEvent news,
        List<String> handles,
        @Nullable UUID lastNotifiedId,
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

    Announcement withProgress(@Nullable UUID until, Instant lease) {
        return new Announcement(id, news, handles, until, lease);
    }
}
