package com.rechain.dao.media.storage.content;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** The SQL for {@code discarded_content}, the queue of content to delete from storage. */
final class DeletionQueueRows {
    // Adding an entry that is being processed makes it due again.
    private static final String ADD =
            "INSERT INTO discarded_content (id, due_at) VALUES (?, ?) ON DUPLICATE KEY UPDATE due_at = VALUES(due_at)";
    private static final String DUE =
            "SELECT id FROM discarded_content WHERE due_at <= ? ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED";
    private static final String CLAIM = "UPDATE discarded_content SET due_at = ? WHERE id = ?";

    private DeletionQueueRows() {}

    static int add(Connection connection, UUID id, Instant dueAt) throws SQLException {
        return Sql.of(ADD, id, dueAt).update(connection);
    }

    static int remove(Connection connection, UUID id) throws SQLException {
        return Sql.of("DELETE FROM discarded_content WHERE id = ?", id).update(connection);
    }

    /** Removes a processed entry, unless it was added again meanwhile. */
    static int finish(Connection connection, UUID id, Instant leaseEnd) throws SQLException {
        return Sql.of("DELETE FROM discarded_content WHERE id = ? AND due_at = ?", id, leaseEnd)
                .update(connection);
    }

    /** Leases the oldest due entry until {@code until}. */
    static Optional<UUID> claim(Connection connection, Instant now, Instant until)
            throws SQLException {
        Optional<UUID> due = Sql.of(DUE, now).first(connection, row -> Columns.id(row, 1));
        if (due.isPresent()) {
            Sql.of(CLAIM, until, due.get()).update(connection);
        }
        return due;
    }
}
