package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** SQL for the {@code notification} table. */
final class NotificationRows {
    private static final String COLUMNS =
            """
            SELECT id, account_id, kind, subject_id, space_id, proposal_id, comment_id, actor_id, variant, reason, link_id,
                value_before, value_after, created_at, shown_at, read_at, mail_id,
                (SELECT known.name FROM known_space_name known
                    WHERE known.account_id = notification.account_id AND known.space_id = notification.space_id) AS known_space_name
            FROM notification\
            """;

    private static final String WITH_CONTEXT =
            """
            SELECT page.*, space.name AS space_name, proposal.title, proposal.ends_at, proposal.phase, (%s) AS unread
            FROM (\
            """;
    private static final String JOIN_CONTEXT =
            """
             LEFT JOIN space ON space.id = page.space_id LEFT JOIN proposal ON proposal.id = page.proposal_id
            ORDER BY page.shown_at DESC, page.id DESC\
            """;
    // IGNORE skips duplicates: that person has already been notified.
    private static final String ADD =
            """
            INSERT IGNORE INTO notification (account_id, id, kind, subject_id, space_id, proposal_id, comment_id, actor_id,
                variant, reason, link_id, value_before, value_after, created_at, shown_at, mail_at)
            VALUES \
            """;
    private static final String VALUES = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String UNREAD =
            """
            SELECT COUNT(*) FROM (SELECT 1 FROM notification
            WHERE account_id = ? AND read_at IS NULL AND shown_at <= ? LIMIT ?) AS unread\
            """;
    private static final String READ =
            """
            UPDATE notification SET read_at = ?
            WHERE account_id = ? AND read_at IS NULL AND shown_at <= ?\
            """;

    private static final String SHOW_WAITING =
            "UPDATE notification SET shown_at = ? WHERE shown_at = ? AND account_id IN ";
    private static final String MAIL_WAITING =
            "UPDATE notification SET mail_at = ? WHERE mail_at = ? AND account_id IN ";
    // Moves each time earlier only. A null parameter keeps a time that is already set.
    private static final String ADVANCE =
            """
            UPDATE notification SET shown_at = IF(shown_at IS NULL OR shown_at > ?, ?, shown_at),
                mail_at = IF(mail_id IS NULL AND (mail_at IS NULL OR mail_at > ?), ?, mail_at)
            WHERE account_id = ? AND kind = ? AND subject_id = ?\
            """;
    private static final String ALREADY_NOTIFIED =
            "SELECT account_id FROM notification WHERE kind = ? AND subject_id = ? AND account_id IN ";

    /** A marker in {@code shown_at} and {@code mail_at}: wait for the next daily summary. */
    static final Instant NEXT_SUMMARY = Instant.parse("9999-12-31T00:00:00Z");

    private static final int MAX_UNREAD = 100;

    private NotificationRows() {}

    record NewRow(UUID accountId, UUID id, @Nullable Instant shownAt, @Nullable Instant mailAt) {
        boolean waitsForSummary() {
            return NEXT_SUMMARY.equals(shownAt) || NEXT_SUMMARY.equals(mailAt);
        }
    }

    /** Inserts the notifications, skipping duplicates. Returns the number inserted. */
    static int add(Connection connection, NotificationEvent news, List<NewRow> rows, Instant now)
            throws SQLException {
        Sql insert = Sql.of(ADD);
        ChangedValue change = news.change();
        String separator = "";
        for (NewRow row : rows) {
            insert.add(separator).add(VALUES);
            insert.with(row.accountId(), row.id(), news.kind(), news.subjectId())
                    .with(news.spaceId(), news.proposalId(), news.commentId(), news.actorId())
                    .with(news.variant(), news.reason(), news.linkId())
                    .with(
                            change == null ? null : change.before(),
                            change == null ? null : change.after())
                    .with(now, row.shownAt(), row.mailAt());
            separator = ", ";
        }
        return insert.update(connection);
    }

    /** Reschedules a stored notification to the times of {@code row}, where those are earlier. */
    static int advance(Connection connection, NewRow row, NotificationKind kind, UUID subjectId)
            throws SQLException {
        return Sql.of(ADVANCE, row.shownAt(), row.shownAt(), row.mailAt(), row.mailAt())
                .with(row.accountId(), kind, subjectId)
                .update(connection);
    }

    /**
     * A notification with what its view needs.
     *
     * @param spaceName null if the space is not stored here
     * @param unread how many of all the person's notifications are unread
     */
    record FeedRow(
            Notification notification,
            @Nullable String spaceName,
            @Nullable String title,
            @Nullable Instant endsAt,
            boolean voteOver,
            int unread) {}

    /** One page of the notifications that the app shows, newest first, after the cursor. */
    static List<FeedRow> page(
            Connection connection,
            UUID accountId,
            boolean unreadOnly,
            Instant shownAt,
            @Nullable UUID before,
            int limit,
            Instant now)
            throws SQLException {
        Sql select = Sql.of(COLUMNS).where("account_id = ?", accountId);
        select.where("shown_at <= ?", shownAt);
        if (before != null) {
            select.where("(shown_at < ? OR id < ?)", shownAt, before);
        }
        if (unreadOnly) {
            select.where("read_at IS NULL");
        }
        return Sql.of(WITH_CONTEXT.formatted(UNREAD), accountId, now, MAX_UNREAD)
                .add(select.add(" ORDER BY shown_at DESC, id DESC LIMIT ?", limit))
                .add(") AS page")
                .add(JOIN_CONTEXT)
                .list(
                        connection,
                        row ->
                                new FeedRow(
                                        notification(row),
                                        row.getString("space_name"),
                                        row.getString("title"),
                                        Columns.instantOrNull(row, "ends_at"),
                                        VotePhase.OVER.name().equals(row.getString("phase")),
                                        row.getInt("unread")));
    }

    /** The number of shown, unread notifications, counted up to a hundred. */
    static int unread(Connection connection, UUID accountId, Instant now) throws SQLException {
        return Sql.of(UNREAD, accountId, now, MAX_UNREAD)
                .first(connection, row -> row.getInt(1))
                .orElse(0);
    }

    /** Releases the notifications that wait for these people's daily summaries. */
    static void releaseSummaries(Connection connection, Collection<UUID> accountIds, Instant now)
            throws SQLException {
        for (String sql : List.of(SHOW_WAITING, MAIL_WAITING)) {
            Sql.of(sql, now, NEXT_SUMMARY).inList(accountIds).update(connection);
        }
    }

    static int markRead(Connection connection, UUID accountId, Collection<UUID> ids, Instant now)
            throws SQLException {
        return Sql.of(READ, now, accountId, now).add(" AND id IN ").inList(ids).update(connection);
    }

    static int markReadUntil(Connection connection, UUID accountId, Instant until, Instant now)
            throws SQLException {
        return Sql.of(READ, now, accountId, until).update(connection);
    }

    static List<Notification> inMails(Connection connection, Collection<UUID> mailIds)
            throws SQLException {
        return Sql.of(COLUMNS)
                .where("mail_id IN ")
                .inList(mailIds)
                .add(" ORDER BY created_at, id")
                .list(connection, NotificationRows::notification);
    }

    static Set<UUID> alreadyNotified(
            Connection connection,
            Collection<UUID> accountIds,
            NotificationKind kind,
            UUID subjectId)
            throws SQLException {
        return new HashSet<>(
                Sql.of(ALREADY_NOTIFIED, kind, subjectId).inList(accountIds).ids(connection));
    }

    private static Notification notification(ResultSet row) throws SQLException {
        String variant = row.getString("variant");
        NotificationEvent news =
                new NotificationEvent(
                        NotificationKind.valueOf(row.getString("kind")),
                        Columns.id(row, "subject_id"),
                        Columns.idOrNull(row, "space_id"),
                        Columns.idOrNull(row, "proposal_id"),
                        Columns.idOrNull(row, "comment_id"),
                        Columns.idOrNull(row, "actor_id"),
                        variant == null ? null : Variant.valueOf(variant),
                        row.getString("reason"),
                        Columns.idOrNull(row, "link_id"),
                        ChangedValue.read(row));
        return new Notification(
                Columns.id(row, "id"),
                Columns.id(row, "account_id"),
                news,
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "shown_at"),
                Columns.instantOrNull(row, "read_at"),
                Columns.idOrNull(row, "mail_id"),
                row.getString("known_space_name"));
    }
}
