package com.rechain.dao.user.chain.reading;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.node.Block;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A worker's exclusive lease on the job of reading a token's balances. Each method updates the
 * job's row, and returns false if another worker has taken over.
 */
public record ReadingLease(UUID readingId, UUID owner) {
    public static final Duration DURATION = Duration.ofSeconds(30);

    private static final String SAVE =
            """
            UPDATE token_reading SET block_number = ?, block_hash = ?, block_time = ?, scanned_block = ?, rescans = ?,
              read_until = ?, holders = ?, balance_sum = ?, waiting_for = ?, failures = 0, failure = NULL\
            """;

    public boolean renew(Connection connection, Instant now) throws SQLException {
        return update(
                connection, Sql.of("UPDATE token_reading SET due_at = ?", now.plus(DURATION)));
    }

    public boolean save(
            Connection connection, BalanceReadingProgress progress, WaitingFor waitingFor)
            throws SQLException {
        Block block = progress.block();
        return update(
                connection,
                Sql.of(SAVE, block.number(), block.hash(), block.time())
                        .with(progress.scannedBlock(), progress.rescans(), progress.lastHolderId())
                        .with(progress.holderCount(), progress.sum(), waitingFor));
    }

    /**
     * Ends the lease, and schedules the next attempt for {@code dueAt}.
     *
     * @param failures the number of consecutive failed attempts
     * @param failure the cause if this attempt has failed
     */
    public boolean release(
            Connection connection,
            Instant dueAt,
            WaitingFor waitingFor,
            int failures,
            @Nullable String failure)
            throws SQLException {
        return update(
                connection,
                Sql.of(
                                "UPDATE token_reading SET lease_owner = NULL, due_at = ?, waiting_for = ?, failures = ?, failure = ?")
                        .with(dueAt, waitingFor, failures, failure));
    }

    public boolean complete(Connection connection) throws SQLException {
        return update(
                connection,
                Sql.of("UPDATE token_reading SET lease_owner = NULL, state = 'COMPLETE'"));
    }

    public boolean discard(Connection connection) throws SQLException {
        return update(
                connection,
                Sql.of(
                        "UPDATE token_reading SET lease_owner = NULL, state = 'EXPIRED', read_at = NULL"));
    }

    private boolean update(Connection connection, Sql change) throws SQLException {
        return change.add(" WHERE id = ? AND lease_owner = ?", readingId, owner).update(connection)
                == 1;
    }
}
