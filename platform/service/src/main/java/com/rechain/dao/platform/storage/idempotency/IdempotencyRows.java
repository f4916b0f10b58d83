package com.rechain.dao.platform.storage.idempotency;

import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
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
        return Sql.of(CLAIM, request.scopeId(), request.callerId(), request.key())
                        .with(request.hash(), now)
                        .update(connection)
                == 1;
    }

    public static Optional<StoredResponse> find(Connection connection, IdempotentRequest request)
            throws SQLException {
        return Sql.of(FIND, request.scopeId(), request.callerId(), request.key())
                .first(
                        connection,
                        row ->
                                new StoredResponse(
                                        row.getBytes(1),
                                        row.getInt(2),
                                        row.getString(3),
                                        row.getString(4)));
    }

    /** Stores the response for a key that this transaction has claimed. */
    public static void complete(
            Connection connection, IdempotentRequest request, StoredResponse answer)
            throws SQLException {
        Sql.of(COMPLETE, answer.status(), answer.location(), answer.body())
                .with(request.scopeId(), request.callerId(), request.key())
                .update(connection);
    }
}
