package com.rechain.dao.media.upkeep.unused;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The SQL on the table {@code file} for the periodic search for unused files. */
final class DueFileRows {
    private static final String DUE =
            """
            SELECT hash, unused_since FROM file WHERE check_at <= ? ORDER BY check_at LIMIT ?
            FOR UPDATE SKIP LOCKED\
            """;
    private static final String CLAIM = "UPDATE file SET check_at = ? WHERE hash IN ";
    private static final String RECORD_CHECK =
            "UPDATE file SET check_at = ?, unused_since = ? WHERE check_at = ? AND hash IN ";
    private static final String LOCK =
            "SELECT 1 FROM file WHERE hash = ? AND check_at = ? FOR UPDATE";

    private DueFileRows() {}

    /** Leases up to {@code max} due files until {@code until}. */
    static List<DueFile> claim(Connection connection, int max, Instant now, Instant until)
            throws SQLException {
        List<DueFile> due =
                Sql.of(DUE, now, max)
                        .list(
                                connection,
                                row ->
                                        new DueFile(
                                                row.getString(1), Columns.instantOrNull(row, 2)));
        if (!due.isEmpty()) {
            Sql.of(CLAIM, until)
                    .inList(due.stream().map(DueFile::hash).toList())
                    .update(connection);
        }
        return due;
    }

    /**
     * Stores a check's result and the time of the next check. Skips files that were uploaded again
     * since they were leased.
     */
    static int recordCheck(
            Connection connection,
            Collection<String> hashes,
            Instant leaseEnd,
            Instant nextCheckAt,
            @Nullable Instant unusedSince)
            throws SQLException {
        return hashes.isEmpty()
                ? 0
                : Sql.of(RECORD_CHECK, nextCheckAt, unusedSince, leaseEnd)
                        .inList(hashes)
                        .update(connection);
    }

    /** Locks a file's row; false if it was deleted or uploaded again since it was leased. */
    static boolean lock(Connection connection, String hash, Instant leaseEnd) throws SQLException {
        return Sql.of(LOCK, hash, leaseEnd).exists(connection);
    }
}
