package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads and writes requests to join, over a connection to the primary or the replica. */
final class JoinRequestRows {
    // A request ends when the person joins in another way or is banned, and stays ended afterwards.
    private static final String PENDING =
            """
            SELECT r.id, r.account_id, a.handle, a.display_name, a.avatar, r.message, r.asked_at
            FROM join_request r JOIN account a ON a.id = r.account_id
            WHERE r.space_id = ? AND r.state = 'PENDING' AND a.status = 'ACTIVE' AND NOT EXISTS (
                SELECT 1 FROM membership m
                WHERE m.space_id = r.space_id AND m.account_id = r.account_id
                    AND (m.state = 'ACTIVE' OR m.updated_at > r.asked_at))\
            """;
    private static final String DELETE =
            "DELETE FROM join_request WHERE space_id = ? AND account_id = ?";
    private static final String INSERT =
            """
            INSERT INTO join_request (space_id, account_id, id, message, state, asked_at)
            VALUES (?, ?, ?, ?, 'PENDING', ?)\
            """;
    private static final String DECIDE =
            """
            UPDATE join_request SET state = ?, decided_by = ?, decided_at = ?
            WHERE space_id = ? AND account_id = ? AND state = 'PENDING'\
            """;

    private JoinRequestRows() {}

    /** A request and the id that pages are sorted by. */
    record Row(UUID id, JoinRequestView view) {}

    /** Writes a new request in place of the person's last one. */
    static int replace(Connection connection, MemberRequested asked) throws SQLException {
        Sql.of(DELETE, asked.spaceId(), asked.userId()).update(connection);
        return Sql.of(INSERT, asked.spaceId(), asked.userId(), Ids.next())
                .with(asked.message(), asked.requestedAt())
                .update(connection);
    }

    /** Ends a pending request; returns false if there is none. */
    static boolean end(
            Connection connection,
            UUID spaceId,
            UUID accountId,
            JoinRequestState state,
            UUID by,
            Instant now)
            throws SQLException {
        return Sql.of(DECIDE, state, by, now, spaceId, accountId).update(connection) == 1;
    }

    /** The state of the person's last request; empty if there was none. */
    static Optional<JoinRequestState> state(Connection connection, UUID spaceId, UUID accountId)
            throws SQLException {
        return Sql.of("SELECT state FROM join_request WHERE space_id = ? AND account_id = ?")
                .with(spaceId, accountId)
                .first(connection, row -> JoinRequestState.valueOf(row.getString("state")));
    }

    /** The pending request of an account that is not a member. */
    static Optional<JoinRequestView> find(Connection connection, UUID spaceId, UUID accountId)
            throws SQLException {
        return Sql.of(PENDING, spaceId)
                .add(" AND r.account_id = ?", accountId)
                .first(connection, row -> row(row).view());
    }

    /** Up to {@code limit} pending requests with ids above {@code after}, oldest first. */
    static List<Row> list(Connection connection, UUID spaceId, UUID after, int limit)
            throws SQLException {
        return Sql.of(PENDING, spaceId)
                .add(" AND r.id > ? ORDER BY r.id LIMIT ?", after, limit)
                .list(connection, JoinRequestRows::row);
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(
                Columns.id(row, "id"),
                new JoinRequestView(
                        Columns.id(row, "account_id"),
                        row.getString("handle"),
                        row.getString("display_name"),
                        row.getString("avatar"),
                        row.getString("message"),
                        Columns.instant(row, "asked_at")));
    }
}
