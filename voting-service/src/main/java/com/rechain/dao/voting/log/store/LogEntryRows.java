package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.log.LogEntry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The SQL of the public log's entries. A row never changes; lane 0 keeps all in one shard. */
public final class LogEntryRows {
    private static final String ADD =
            "INSERT INTO log_entry (lane, position, proposal_id, record_hash) VALUES ";
    private static final String RANGE =
            """
            SELECT proposal_id, record_hash FROM log_entry
            WHERE lane = 0 AND position >= ? AND position < ? ORDER BY position\
            """;
    private static final String POSITION =
            "SELECT position FROM log_entry WHERE lane = 0 AND proposal_id = ? AND record_hash = ?";

    private LogEntryRows() {}

    /**
     * Stores entries from position {@code first} on, atomically.
     *
     * @throws SQLException with a duplicate key if a position is taken or an entry is already
     *     logged
     */
    public static void add(Connection connection, long first, List<LogEntry> entries)
            throws SQLException {
        Sql insert = Sql.of(ADD);
        long position = first;
        for (LogEntry entry : entries) {
            insert.add(position == first ? "" : ", ")
                    .add("(?, ?, ?, ?)", 0, position++, entry.proposalId(), hash(entry));
        }
        insert.update(connection);
    }

    /** The entries from {@code from} to just before {@code to}, as far as they exist. */
    public static List<LogEntry> range(Connection connection, long from, long to)
            throws SQLException {
        return Sql.of(RANGE, from, to)
                .list(
                        connection,
                        row ->
                                new LogEntry(
                                        Columns.id(row, 1),
                                        HexFormat.of().formatHex(row.getBytes(2))));
    }

    public static Optional<Long> position(Connection connection, LogEntry entry)
            throws SQLException {
        return Sql.of(POSITION, entry.proposalId(), hash(entry))
                .first(connection, row -> row.getLong(1));
    }

    private static byte[] hash(LogEntry entry) {
        return HexFormat.of().parseHex(entry.hash());
    }
}
