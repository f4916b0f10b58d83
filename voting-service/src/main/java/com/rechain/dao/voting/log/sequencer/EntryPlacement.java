package com.rechain.dao.voting.log.sequencer;

import com.rechain.dao.platform.storage.sql.UniqueKey;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.voting.log.store.LogEntryRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Gives entries their positions in the public log, each entry once and without gaps. */
final class EntryPlacement {
    private EntryPlacement() {}

    /**
     * Commits the entries that have no position yet.
     *
     * @param signed the number of entries that the last checkpoint covers
     * @return the committed entries from that position on; empty if another sequencer won the race
     */
    static Optional<List<LogEntry>> place(
            Connection connection, long signed, List<LogEntry> entries) throws SQLException {
        if (!entries.isEmpty() && tryAdd(connection, signed, entries)) {
            return Optional.of(entries);
        }
        // Usually empty: these were placed by a sequencer that stopped before signing.
        List<LogEntry> unsigned =
                new ArrayList<>(LogEntryRows.range(connection, signed, Long.MAX_VALUE));
        long next = signed + unsigned.size();
        if (tryAdd(connection, next, entries)) {
            unsigned.addAll(entries);
            return Optional.of(unsigned);
        }
        // Read again, because another sequencer may have placed some of them just now.
        return tryAdd(connection, next, withoutPosition(connection, entries))
                ? Optional.of(LogEntryRows.range(connection, signed, Long.MAX_VALUE))
                : Optional.empty();
    }

    private static boolean tryAdd(Connection connection, long first, List<LogEntry> entries)
            throws SQLException {
        try {
            if (!entries.isEmpty()) {
                LogEntryRows.add(connection, first, entries);
            }
            return true;
        } catch (SQLException e) {
            if (UniqueKey.violatedBy(e).isEmpty()) {
                throw e;
            }
            return false;
        }
    }

    private static List<LogEntry> withoutPosition(Connection connection, List<LogEntry> entries)
            throws SQLException {
        List<LogEntry> missing = new ArrayList<>();
        for (LogEntry entry : new LinkedHashSet<>(entries)) {
            if (LogEntryRows.position(connection, entry).isEmpty()) {
                missing.add(entry);
            }
        }
        return missing;
    }
}
