package com.rechain.dao.notification.upkeep.personaldata;

import com.rechain.dao.notification.news.feed.ChangedValue;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports the notifications of a person, both in the app and in mails. */
@ApplicationScoped
class ReceivedNotifications implements PersonalData {
    private static final String READ =
            """
            SELECT id, kind, variant, reason, value_before, value_after, space_id, proposal_id, comment_id, actor_id,
                created_at, shown_at, read_at
            FROM notification FORCE INDEX (PRIMARY) WHERE account_id = ? AND id > ? ORDER BY id LIMIT 1000\
            """;

    /** A notification. {@code shownAt} is null if the app does not show it. */
    record OwnNotification(
            UUID id,
            String kind,
            @Nullable String variant,
            @Nullable String reason,
            @Nullable ChangedValue change,
            @Nullable UUID spaceId,
            @Nullable UUID proposalId,
            @Nullable UUID commentId,
            @Nullable UUID actorId,
            Instant createdAt,
            @Nullable Instant shownAt,
            @Nullable Instant readAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "notifications",
                PageQuery.byId(
                        READ, personId, OwnNotification::id, ReceivedNotifications::notification));
    }

    private static OwnNotification notification(ResultSet row) throws SQLException {
        return new OwnNotification(
                Columns.id(row, "id"),
                row.getString("kind"),
                row.getString("variant"),
                row.getString("reason"),
                ChangedValue.read(row),
                Columns.idOrNull(row, "space_id"),
                Columns.idOrNull(row, "proposal_id"),
                Columns.idOrNull(row, "comment_id"),
                Columns.idOrNull(row, "actor_id"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "shown_at"),
                Columns.instantOrNull(row, "read_at"));
    }
}
