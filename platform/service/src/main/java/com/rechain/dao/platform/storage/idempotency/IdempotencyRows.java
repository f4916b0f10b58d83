package com.rechain.dao.platform.storage.idempotency;

import com.rechain.dao.platform.storage.sql.Columns;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads and writes the table of idempotency keys, on a connection whose transaction belongs to the
 * caller.
 */
public final class IdempotencyRows {
    private static final String CLAIM =
            """
            INSERT IGNORE INTO idempotency_key (scope_id, caller_id, request_key, request_hash, status, created_at)
            VALUES (?, ?, ?, ?, 0, ?)\
            """;
    private static final String FIND =
            """
            SELECT request_hash, status, location, body FROM idempotency_key
            WHERE scope_id = ? AND caller_id = ? AND request_key = ?\
            """;
    private static final String COMPLETE =
            """
            UPDATE idempotency_key SET status = ?, location = ?, body = ?
            WHERE scope_id = ? AND caller_id = ? AND request_key = ?\
            """;

    private IdempotencyRows() {}

    /**
     * Claims the key. Returns false if it has been used before. If another transaction is using it
     * now, waits for that one.
     */
    public static boolean claim(Connection connection, IdempotentRequest request, Instant now)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(CLAIM)) {
            key(insert, 1, request);
            insert.setBytes(4, request.hash());
            Columns.set(insert, 5, now);
            return insert.executeUpdate() == 1;
        }
    }

    /** The stored response for the key of {@code request}. */
    public static Optional<StoredResponse> find(Connection connection, IdempotentRequest request)
            throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(FIND)) {
            key(select, 1, request);
            try (ResultSet row = select.executeQuery()) {
                return row.next()
                        ? Optional.of(
                                new StoredResponse(
                                        row.getBytes(1),
                                        row.getInt(2),
                                        row.getString(3),
                                        row.getString(4)))
                        : Optional.empty();
            }
        }
    }

    /** Stores the response for a key that this transaction has claimed. */
    public static void complete(
            Connection connection, IdempotentRequest request, StoredResponse answer)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(COMPLETE)) {
            update.setInt(1, answer.status());
            update.setString(2, answer.location());
            update.setString(3, answer.body());
            key(update, 4, request);
            update.executeUpdate();
        }
    }

    private static void key(PreparedStatement statement, int first, IdempotentRequest request)
            throws SQLException {
        Columns.set(statement, first, request.scopeId());
        Columns.set(statement, first + 1, request.callerId());
        statement.setString(first + 2, request.key());
    }
}
