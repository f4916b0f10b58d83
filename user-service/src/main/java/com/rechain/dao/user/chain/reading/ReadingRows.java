package com.rechain.dao.user.chain.reading;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.node.Block;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The SQL of {@code token_reading}: snapshots of a token's balances, pending or complete. */
public final class ReadingRows {
    private static final String INSERT =
            """
            INSERT IGNORE INTO token_reading (id, token_id, kind, read_at, state, waiting_for, due_at, created_at, expires_at)
            VALUES (?, ?, ?, ?, 'PENDING', ?, ?, ?, ?)\
            """;
    private static final String NEWEST =
            """
            SELECT * FROM token_reading WHERE token_id = ? AND state = 'COMPLETE' AND block_number <= ?
            ORDER BY block_number DESC LIMIT 1\
            """;

    private ReadingRows() {}

    public static int addDaily(Connection connection, UUID tokenId, Instant dueAt, Instant now)
            throws SQLException {
        return Sql.of(INSERT)
                .with(
                        Ids.next(),
                        tokenId,
                        BalanceReading.Kind.DAILY,
                        null,
                        WaitingFor.HOLDERS,
                        dueAt,
                        now,
                        null)
                .update(connection);
    }

    /** Queues a reading for the votes with this {@code readAt}, unless one exists. */
    public static int addForVote(
            Connection connection, UUID tokenId, Instant readAt, Instant now, Instant expiresAt)
            throws SQLException {
        return Sql.of(INSERT)
                .with(Ids.next(), tokenId, BalanceReading.Kind.VOTE, readAt, WaitingFor.FINALITY)
                .with(readAt.isAfter(now) ? readAt : now, now, expiresAt)
                .update(connection);
    }

    public static Optional<BalanceReading> find(Connection connection, UUID id)
            throws SQLException {
        return Sql.of("SELECT * FROM token_reading WHERE id = ?", id)
                .first(connection, ReadingRows::read);
    }

    public static Optional<BalanceReading> forVote(
            Connection connection, UUID tokenId, Instant readAt) throws SQLException {
        return Sql.of("SELECT * FROM token_reading WHERE token_id = ? AND read_at = ?")
                .with(tokenId, readAt)
                .first(connection, ReadingRows::read);
    }

    public static Optional<BalanceReading> pendingDaily(Connection connection, UUID tokenId)
            throws SQLException {
        return Sql.of(
                        "SELECT * FROM token_reading WHERE token_id = ? AND state = 'PENDING' AND kind = 'DAILY'")
                .with(tokenId)
                .first(connection, ReadingRows::read);
    }

    /** The complete reading with the highest block, of either kind. */
    public static Optional<BalanceReading> newest(Connection connection, UUID tokenId)
            throws SQLException {
        return newestUpTo(connection, tokenId, Long.MAX_VALUE);
    }

    public static Optional<BalanceReading> newestUpTo(
            Connection connection, UUID tokenId, long block) throws SQLException {
        return Sql.of(NEWEST, tokenId, block).first(connection, ReadingRows::read);
    }

    /** Keeps a vote's reading at least until {@code until}; returns false if it has expired. */
    public static boolean extendExpiry(Connection connection, UUID id, Instant until)
            throws SQLException {
        return Sql.of(
                                "UPDATE token_reading SET expires_at = GREATEST(expires_at, CAST(? AS DATETIME(6))) WHERE id = ? AND state <> 'EXPIRED'")
                        .with(until, id)
                        .update(connection)
                == 1;
    }

    /** Sets the expiry of a token's daily readings, except {@code keptId}. */
    public static int supersede(Connection connection, UUID tokenId, UUID keptId, Instant expiresAt)
            throws SQLException {
        return Sql.of(
                        "UPDATE token_reading SET expires_at = ? WHERE token_id = ? AND read_at IS NULL AND expires_at IS NULL AND id <> ?")
                .with(expiresAt, tokenId, keptId)
                .update(connection);
    }

    /**
     * Hides the expired readings, so that none is served while its rows are deleted. Returns their
     * ids.
     */
    public static List<UUID> expire(Connection connection, Instant now) throws SQLException {
        Sql.of(
                        "UPDATE token_reading SET state = 'EXPIRED', read_at = NULL, lease_owner = NULL WHERE expires_at <= ?")
                .with(now)
                .update(connection);
        return Sql.of("SELECT id FROM token_reading WHERE state = 'EXPIRED'").ids(connection);
    }

    public static int delete(Connection connection, UUID id) throws SQLException {
        return Sql.of("DELETE FROM token_reading WHERE id = ?", id).update(connection);
    }

    static BalanceReading read(ResultSet row) throws SQLException {
        return new BalanceReading(
                Columns.id(row, "id"),
                Columns.id(row, "token_id"),
                BalanceReading.Kind.valueOf(row.getString("kind")),
                Columns.instantOrNull(row, "read_at"),
                "COMPLETE".equals(row.getString("state")),
                row.getString("block_hash") == null ? null : progress(row),
                WaitingFor.valueOf(row.getString("waiting_for")),
                row.getInt("failures"),
                row.getString("failure"),
                Columns.instant(row, "due_at"),
                Columns.instant(row, "created_at"));
    }

    private static BalanceReadingProgress progress(ResultSet row) throws SQLException {
        return new BalanceReadingProgress(
                new Block(
                        row.getLong("block_number"),
                        row.getString("block_hash"),
                        Columns.instant(row, "block_time")),
                row.getLong("scanned_block"),
                row.getInt("rescans"),
                Columns.id(row, "read_until"),
                row.getLong("holders"),
                row.getBigDecimal("balance_sum").toBigIntegerExact());
    }
}
