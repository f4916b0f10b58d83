package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.ShardSlot;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.log.LogEntry;
import jakarta.ws.rs.DELETE;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/** The SQL of the queue in which entries wait for their position in the public log. */
public final class LogQueueRows {
    private static final int ID_LENGTH = 16;
    private static final int HASH_LENGTH = 32;
    private static final String ADD = "INSERT INTO log_queue (lane, id, entries) VALUES (?, ?, ?)";
    private static final String OLDEST =
            "SELECT lane, id, queued_at, entries FROM log_queue ORDER BY sequence LIMIT ?";
    private static final String ANY =
            "SELECT 1 FROM log_queue WHERE queued_at < CURRENT_TIMESTAMP(6) - INTERVAL 1 SECOND";
    private static final String DELETE = "DELETE FROM log_queue WHERE lane IN ";

    private LogQueueRows() {}

    /** The entries of one transaction. {@code lane} keeps the row in their proposal's shard. */
    public record QueuedEntries(int lane, UUID id, Instant queuedAt, List<LogEntry> entries) {}

    /** Queues entries in the transaction of {@code connection}. All must be in one shard. */
    public static void add(Connection connection, List<LogEntry> entries) throws SQLException {
        adding(entries).update(connection);
    }

    /**
     * A query that returns a row if an entry has been queued for a second. Newer entries are often
     * picked up sooner, by the next step of their vote.
     */
    public static Sql any() {
        return Sql.of(ANY);
    }

    /** The statement of {@link #add}. */
    public static Sql adding(List<LogEntry> entries) {
        return adding(entries.getFirst().proposalId(), entries);
    }

    /** Queues entries in the shard of {@code ownerId}, a vote or a meeting. */
    static Sql adding(UUID ownerId, List<LogEntry> entries) {
        ByteBuffer bytes = ByteBuffer.allocate(entries.size() * (ID_LENGTH + HASH_LENGTH));
        for (LogEntry entry : entries) {
            bytes.put(Ids.toBytes(entry.proposalId())).put(HexFormat.of().parseHex(entry.hash()));
        }
        return Sql.of(ADD, ShardSlot.of(ownerId), Ids.next(), bytes.array());
    }

    /** The oldest rows. The rows of one proposal are in commit order. */
    public static List<QueuedEntries> oldest(Connection connection, int limit) throws SQLException {
        return Sql.of(OLDEST, limit)
                .list(
                        connection,
                        row ->
                                new QueuedEntries(
                                        row.getInt(1),
                                        Columns.id(row, 2),
                                        Columns.instant(row, 3),
                                        entries(row.getBytes(4))));
    }

    /** Deletes rows of one shard. */
    public static int delete(Connection connection, List<QueuedEntries> rows) throws SQLException {
        Object[] lanes = rows.stream().map(QueuedEntries::lane).distinct().toArray();
        return Sql.of(DELETE)
                .inList(lanes)
                .add(" AND id IN ")
                .inList(rows.stream().map(QueuedEntries::id).toList())
                .update(connection);
    }

    private static List<LogEntry> entries(byte[] stored) {
        List<LogEntry> entries = new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        byte[] hash = new byte[HASH_LENGTH];
        while (bytes.hasRemaining()) {
            UUID proposalId = new UUID(bytes.getLong(), bytes.getLong());
            bytes.get(hash);
            entries.add(new LogEntry(proposalId, HexFormat.of().formatHex(hash)));
        }
        return entries;
    }
}
