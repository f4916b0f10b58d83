package com.rechain.dao.voting.box;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import com.rechain.dao.tally.rules.Rules;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The SQL of the box table. */
public final class BoxRows {
    private static final String INSERT =
            """
            INSERT INTO box (proposal_id, space_id, choices, rules, rules_hash, starts_at, ends_at, scheduled_ends_at,
                state, published_at, labels)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, 'WAITING', ?, ?) ON DUPLICATE KEY UPDATE space_id = space_id\
            """;
    private static final String FIND =
            """
            SELECT proposal_id, space_id, choices, rules, rules_hash, starts_at, COALESCE(scheduled_ends_at, ends_at),
                published_at, labels
            FROM box WHERE proposal_id = ?\
            """;
    private static final String STATUS =
            "SELECT proposal_id, state, outcome, starts_at, ends_at, delegated FROM box FORCE INDEX"
                    + " (PRIMARY) WHERE proposal_id ";
    private static final String MOVE =
            "UPDATE box SET state = ? WHERE proposal_id = ? AND state = ?";
    private static final String MOVE_END =
            "UPDATE box SET ends_at = ?, moved_because = ? WHERE proposal_id = ? AND state ="
                    + " 'OPEN'";
    private static final String CLOSE =
            "UPDATE box SET state = 'CLOSED', outcome = ? WHERE proposal_id = ? AND state IN ('TALLYING', 'DECRYPTING')";
    private static final String CANCEL =
            """
            UPDATE box SET state = 'CANCELED'
            WHERE proposal_id = ? AND state IN ('WAITING', 'OPEN', 'TALLYING', 'DECRYPTING', 'HELD')\
            """;
    private static final String ADD_TITLE =
            "UPDATE box SET title = ? WHERE proposal_id = ? AND title IS NULL";
    private static final String ENDED =
            """
            SELECT proposal_id FROM box
            WHERE state = ? AND ends_at <= ? ORDER BY ends_at LIMIT ?\
            """;
    private static final String OPEN =
            "SELECT proposal_id FROM box WHERE state = 'OPEN' ORDER BY ends_at LIMIT ?";

    /** Rules by their text. Most votes of a space have the same, and lists read many at once. */
    private static final Cache<String, Rules> RULES =
            Caffeine.newBuilder().maximumSize(1_000).build();

    private BoxRows() {}

    /** Stores a new box; an existing one does not change. */
    public static void insert(Connection connection, Box box) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            Columns.set(insert, 1, box.proposalId());
            Columns.set(insert, 2, box.spaceId());
            insert.setString(3, TextListJson.json(box.choices()));
            insert.setString(4, box.rules().canonical());
            insert.setString(5, box.rulesHash());
            Columns.set(insert, 6, box.startsAt());
            Columns.set(insert, 7, box.scheduledEnd());
            Columns.set(insert, 8, box.scheduledEnd());
            Columns.set(insert, 9, box.publishedAt());
            insert.setString(10, TextListJson.json(box.labels()));
            insert.executeUpdate();
        }
    }

    /** Adds the title of the proposal; an existing one does not change. */
    public static void addTitle(Connection connection, UUID proposalId, String title)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(ADD_TITLE)) {
            update.setString(1, title);
            Columns.set(update, 2, proposalId);
            update.executeUpdate();
        }
    }

    public static Optional<Box> find(Connection connection, UUID proposalId) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(FIND)) {
            Columns.set(select, 1, proposalId);
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? Optional.of(read(row)) : Optional.empty();
            }
        }
    }

    public static Optional<BoxStatus> status(Connection connection, UUID proposalId)
            throws SQLException {
        return Optional.ofNullable(statuses(connection, List.of(proposalId), "").get(proposalId));
    }

    /** Locks the boxes in key order until the transaction ends, so that they cannot be closed. */
    public static Map<UUID, BoxStatus> lockShared(
            Connection connection, Collection<UUID> proposalIds) throws SQLException {
        // MariaDB does not support FOR SHARE; both databases support this older form.
        return statuses(connection, proposalIds, " ORDER BY proposal_id LOCK IN SHARE MODE");
    }

    /** Locks the boxes exclusively, in key order, until the transaction ends. */
    public static Map<UUID, BoxStatus> lock(Connection connection, Collection<UUID> proposalIds)
            throws SQLException {
        return statuses(connection, proposalIds, " ORDER BY proposal_id FOR UPDATE");
    }

    /** Locks the box exclusively, so that no ballot can be written. */
    public static Optional<BoxStatus> lock(Connection connection, UUID proposalId)
            throws SQLException {
        return Optional.ofNullable(
                statuses(connection, List.of(proposalId), " FOR UPDATE").get(proposalId));
    }

    /**
     * Changes the state from {@code from} to {@code to}; returns false if the box is in another
     * state.
     */
    public static boolean move(Connection connection, UUID proposalId, BoxState from, BoxState to)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(MOVE)) {
            update.setString(1, to.name());
            Columns.set(update, 2, proposalId);
            update.setString(3, from.name());
            return update.executeUpdate() == 1;
        }
    }

    /** Moves the end of an open box. The transaction must hold its lock. */
    public static void moveEnd(Connection connection, WindowMoved moved) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(MOVE_END)) {
            Columns.set(update, 1, moved.endsAt());
            update.setString(2, moved.reason().name());
            Columns.set(update, 3, moved.proposalId());
            if (update.executeUpdate() != 1) {
                throw new SQLException("a box was not open although it was locked");
            }
        }
    }

    /** Closes a box whose ballots are final; returns false if it is in another state. */
    public static boolean close(Connection connection, UUID proposalId, String outcome)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(CLOSE)) {
            update.setString(1, outcome);
            Columns.set(update, 2, proposalId);
            return update.executeUpdate() == 1;
        }
    }

    /** Cancels a vote without a result; returns false if it has one. */
    public static boolean cancel(Connection connection, UUID proposalId) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(CANCEL)) {
            Columns.set(update, 1, proposalId);
            return update.executeUpdate() == 1;
        }
    }

    /** Boxes in {@code state} whose window ended at or before {@code endedBy}, oldest first. */
    public static List<UUID> ended(
            Connection connection, BoxState state, Instant endedBy, int limit) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(ENDED)) {
            select.setString(1, state.name());
            Columns.set(select, 2, endedBy);
            select.setInt(3, limit);
            return Columns.ids(select);
        }
    }

    /** Boxes that accept ballots, sorted by their end. */
    public static List<UUID> open(Connection connection, int limit) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(OPEN)) {
            select.setInt(1, limit);
            return Columns.ids(select);
        }
    }

    private static Map<UUID, BoxStatus> statuses(
            Connection connection, Collection<UUID> ids, String lock) throws SQLException {
        Map<UUID, BoxStatus> rows = new HashMap<>();
        try (PreparedStatement select =
                connection.prepareStatement(STATUS + "IN " + Sql.marks(ids.size()) + lock)) {
            int index = 1;
            for (UUID id : ids) {
                Columns.set(select, index++, id);
            }
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    rows.put(Columns.id(row, 1), status(row));
                }
            }
        }
        return rows;
    }

    private static BoxStatus status(ResultSet row) throws SQLException {
        return new BoxStatus(
                Columns.id(row, 1),
                BoxState.valueOf(row.getString(2)),
                row.getString(3),
                Columns.instant(row, 4),
                Columns.instant(row, 5),
                row.getBoolean(6));
    }

    /** The box in the first nine columns of a row, which must be in this order. */
    public static Box read(ResultSet row) throws SQLException {
        return new Box(
                Columns.id(row, 1),
                Columns.id(row, 2),
                TextListJson.read(row.getString(3)),
                RULES.get(row.getString(4), text -> Rules.parse(text).orElseThrow()),
                row.getString(5),
                Columns.instant(row, 6),
                Columns.instant(row, 7),
                Columns.instant(row, 8),
                TextListJson.read(row.getString(9)));
    }
}
