package com.rechain.dao.user.chain.reading;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Hands pending readings (jobs that copy a token's balances) to workers, earliest due first. */
public final class ReadingQueue {
    private static final String CLAIM =
            "UPDATE token_reading SET lease_owner = ?, due_at = ? WHERE id = ? AND state = 'PENDING' AND due_at = ?";
    private static final String SELECT_OVERDUE =
            "SELECT id FROM token_reading WHERE token_id = ? AND state = 'PENDING' AND kind = ? AND due_at < ?";

    private ReadingQueue() {}

    /** The reading that is due first, which may be in the future. */
    public static Optional<BalanceReading> next(Connection connection, BalanceReading.Kind kind)
            throws SQLException {
        return Sql.of(
                        "SELECT * FROM token_reading WHERE state = 'PENDING' AND kind = ? ORDER BY due_at LIMIT 1")
                .with(kind)
                .first(connection, ReadingRows::read);
    }

    /**
     * Leases a due reading; empty if another worker claimed it first. Moves the token's other
     * readings to the end of the queue, so a token with many votes gets no more turns than one with
     * few.
     */
    public static Optional<ReadingLease> claim(
            Connection connection, BalanceReading reading, Instant now) throws SQLException {
        ReadingLease lease = new ReadingLease(reading.id(), Ids.next());
        if (Sql.of(CLAIM)
                        .with(
                                lease.owner(),
                                now.plus(ReadingLease.DURATION),
                                reading.id(),
                                reading.dueAt())
                        .update(connection)
                == 0) {
            return Optional.empty();
        }
        // Update by id, because a range update would lock the readings of other workers.
        List<UUID> others =
                Sql.of(SELECT_OVERDUE, reading.tokenId(), reading.kind(), now).ids(connection);
        if (!others.isEmpty()) {
            Sql.of("UPDATE token_reading SET due_at = ? WHERE due_at < ? AND id IN ", now, now)
                    .inList(others)
                    .update(connection);
        }
        return Optional.of(lease);
    }

    /** Makes a waiting reading due at {@code at}, unless it is due earlier. */
    public static int expedite(Connection connection, UUID id, Instant at) throws SQLException {
        return Sql.of(
                        "UPDATE token_reading SET due_at = ? WHERE id = ? AND due_at > ? AND lease_owner IS NULL")
                .with(at, id, at)
                .update(connection);
    }
}
