package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads and writes the reasons of removals and bans. */
final class RemovalRows {
    private static final String INSERT =
            """
            INSERT INTO removal (space_id, id, account_id, banned, reason, removed_by, removed_at)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String LIFT =
            """
            UPDATE removal SET lifted_at = ?, lifted_by = ?
            WHERE space_id = ? AND account_id = ? AND banned AND lifted_at IS NULL\
            """;
    private static final String BANS =
            """
            SELECT r.id, r.account_id, a.handle, a.display_name, a.avatar, r.reason, r.removed_by, r.removed_at
            FROM removal r JOIN account a ON a.id = r.account_id
            WHERE r.space_id = ? AND r.banned AND r.lifted_at IS NULL AND \
            """;

    private RemovalRows() {}

    /** A ban and the id that pages are sorted by. */
    record Ban(UUID id, BanView view) {}

    static int insert(Connection connection, UUID id, MemberRemoved removed) throws SQLException {
        return Sql.of(INSERT)
                .with(removed.spaceId(), id, removed.userId(), removed.banned(), removed.reason())
                .with(removed.removedBy(), removed.removedAt())
                .update(connection);
    }

    static int lift(Connection connection, UUID spaceId, UUID accountId, UUID editorId, Instant now)
            throws SQLException {
        return Sql.of(LIFT, now, editorId, spaceId, accountId).update(connection);
    }

    /** The ban of an account, if there is one now. */
    static Optional<BanView> find(Connection connection, UUID spaceId, UUID accountId)
            throws SQLException {
        return Sql.of(BANS, spaceId)
                .add("r.account_id = ? ORDER BY r.id DESC LIMIT 1", accountId)
                .first(connection, row -> ban(row).view());
    }

    /** Up to {@code limit} bans with ids above {@code after}, oldest first. */
    static List<Ban> list(Connection connection, UUID spaceId, UUID after, int limit)
            throws SQLException {
        return Sql.of(BANS, spaceId)
                .add("r.id > ? ORDER BY r.id LIMIT ?", after, limit)
                .list(connection, RemovalRows::ban);
    }

    private static Ban ban(ResultSet row) throws SQLException {
        return new Ban(
                Columns.id(row, "id"),
                new BanView(
                        Columns.id(row, "account_id"),
                        row.getString("handle"),
                        row.getString("display_name"),
                        row.getString("avatar"),
                        row.getString("reason"),
                        Columns.id(row, "removed_by"),
                        Columns.instant(row, "removed_at")));
    }
}
