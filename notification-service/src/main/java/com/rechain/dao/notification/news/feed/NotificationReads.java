package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a person's notifications from the replica, the newest first, with one statement for a page.
 */
@ApplicationScoped
public class NotificationReads {
    private final ReplicaReads reads;
    private final Spaces spaces;
    private final Clock clock;

    NotificationReads(ReplicaReads reads, Spaces spaces, Clock clock) {
        this.reads = reads;
        this.spaces = spaces;
        this.clock = clock;
    }

    NotificationPage page(UUID accountId, boolean unreadOnly, int limit, @Nullable String cursor) {
        Instant now = clock.instant();
        Cursor position = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant shownAt = position == null ? now : position.instant(0);
        UUID before = position == null ? null : position.uuid(1);
        List<NotificationRows.FeedRow> rows =
                reads.read(connection ->
                        NotificationRows.page(
                                connection,
                                accountId,
                                unreadOnly,
                                shownAt.isAfter(now) ? now : shownAt,
                                before,
                                limit + 1,
                                now));
        Page<NotificationView> page =
                Page.of(views(rows), limit, last -> Cursor.encode(last.shownAt(), last.id()));
        if (!rows.isEmpty()) {
            return new NotificationPage(page.items(), page.nextCursor(), rows.getFirst().unread());
        }
        // This page is empty, but earlier pages may have unread notifications.
        return new NotificationPage(
                List.of(),
                null,
                cursor == null
                        ? 0
                        : reads.read(
                                connection -> NotificationRows.unread(connection, accountId, now)));
    }

    private List<NotificationView> views(List<NotificationRows.FeedRow> rows) {
        Map<UUID, SpaceName> fetchedSpaces =
                spaces.names(
                        rows.stream()
                                .filter(row -> row.spaceName() == null)
                                .map(row -> row.notification().news().spaceId())
                                .filter(Objects::nonNull)
                                .collect(Collectors.toSet()));
        return rows.stream()
                .map(row ->
                        NotificationView.of(
                                row, fetchedSpaces.get(row.notification().news().spaceId())))
                .toList();
    }
}
