package com.rechain.dao.platform.background.event.outbox;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.ShardSlot;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.ws.rs.DELETE;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The SQL for the outbox table, which holds events until they are sent to Kafka. A row's lane is
 * its shard slot; each relay handles one part of the lanes.
 */
public final class OutboxRows {
    private static final String INSERT =
            "INSERT INTO outbox (aggregate_id, lane, event_id, type, occurred_at, traceparent, payload) VALUES ";

    // Finds nothing while a relay or a backup holds the lease. Locks only for this statement.
    private static final String SELECT_BY_AGGREGATES =
            """
            SELECT outbox.sequence, outbox.lane, outbox.event_id
            FROM outbox_lease STRAIGHT_JOIN outbox FORCE INDEX (PRIMARY)
            WHERE outbox_lease.id = 0 AND outbox.aggregate_id IN %s LIMIT ? FOR UPDATE SKIP LOCKED\
            """;
    private static final String SELECT_OLDEST =
            """
            SELECT aggregate_id, sequence, lane, event_id, type, occurred_at, traceparent, payload
            FROM outbox%s ORDER BY sequence LIMIT ?\
            """;
    private static final String SELECT_ANY = "SELECT 1 FROM outbox%s LIMIT 1";
    // The lanes select the shards. The event ids are needed because rows on two shards can have the
    // same sequence.
    private static final String DELETE =
            "DELETE FROM outbox WHERE lane IN (%1$s) AND sequence IN (%1$s) AND event_id IN (%1$s)";

    private OutboxRows() {}

    /** A row that is waiting to be relayed. */
    record UnsentRow(long sequence, int lane, OutboxMessage message) {}

    /** Inserts {@code messages} in the transaction of {@code connection}, in one round trip. */
    public static void insert(Connection connection, List<OutboxMessage> messages)
            throws SQLException {
        if (!messages.isEmpty()) {
            inserting(messages).update(connection);
        }
    }

    /** The statement that inserts one or more messages. */
    public static Sql inserting(List<OutboxMessage> messages) {
        return Sql.of(INSERT)
                .rows(
                        messages,
                        message ->
                                Sql.row(
                                        message.aggregateId(),
                                        ShardSlot.of(message.aggregateId()),
                                        message.eventId(),
                                        message.type(),
                                        message.occurredAt(),
                                        message.traceparent(),
                                        message.payload()));
    }

    /**
     * Finds the rows of these messages, in order. Empty if other events of their aggregates are
     * waiting, or a relay or a backup holds the lease. Use it only outside a transaction, and for
     * an outbox with one part.
     */
    static List<UnsentRow> findIfNoOthersWait(Connection connection, List<OutboxMessage> messages)
            throws SQLException {
        Map<UUID, OutboxMessage> known = new HashMap<>();
        messages.forEach(message -> known.put(message.eventId(), message));
        Object[] aggregates =
                messages.stream().map(OutboxMessage::aggregateId).distinct().toArray();
        List<Optional<UnsentRow>> rows =
                Sql.of(SELECT_BY_AGGREGATES.formatted(Sql.marks(aggregates.length)), aggregates)
                        .with(messages.size() + 1)
                        .list(
                                connection,
                                row -> {
                                    OutboxMessage message = known.get(Columns.id(row, 3));
                                    return message == null
                                            ? Optional.empty()
                                            : Optional.of(
                                                    new UnsentRow(
                                                            row.getLong(1),
                                                            row.getInt(2),
                                                            message));
                                });
        return rows.stream().allMatch(Optional::isPresent)
                ? rows.stream()
                        .flatMap(Optional::stream)
                        .sorted(Comparator.comparingLong(UnsentRow::sequence))
                        .toList()
                : List.of();
    }

    static boolean hasEvents(Connection connection, int part, int parts) throws SQLException {
        return Sql.of(SELECT_ANY.formatted(laneCondition(part, parts))).exists(connection);
    }

    /** The oldest events in this part of the outbox. */
    static List<UnsentRow> oldest(Connection connection, int part, int parts, int limit)
            throws SQLException {
        return Sql.of(SELECT_OLDEST.formatted(laneCondition(part, parts)), limit)
                .list(
                        connection,
                        row -> new UnsentRow(row.getLong(2), row.getInt(3), message(row)));
    }

    /** The WHERE clause that selects a part's lanes; empty if there is only one part. */
    private static String laneCondition(int part, int parts) {
        return parts == 1 ? "" : " WHERE lane IN " + ShardSlot.list(part, parts);
    }

    /**
     * Uses one statement, because the driver would send a batch of deletes as one statement each.
     */
    static void delete(Connection connection, List<UnsentRow> relayed) throws SQLException {
        int count = relayed.size();
        String marks = String.join(", ", Collections.nCopies(count, "?"));
        try (PreparedStatement delete = connection.prepareStatement(DELETE.formatted(marks))) {
            int index = 1;
            for (UnsentRow row : relayed) {
                delete.setInt(index, row.lane());
                delete.setLong(index + count, row.sequence());
                Columns.set(delete, index + 2 * count, row.message().eventId());
                index++;
            }
            delete.executeUpdate();
        }
    }

    private static OutboxMessage message(ResultSet row) throws SQLException {
        Instant occurredAt = Columns.instant(row, 6);
        return new OutboxMessage(
                Columns.id(row, 4),
                row.getString(5),
                Columns.id(row, 1),
                occurredAt,
                row.getString(7),
                row.getString(8));
    }
}
