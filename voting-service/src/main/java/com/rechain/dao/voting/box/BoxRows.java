package com.rechain.dao.voting.box;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.rules.Rules;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The SQL of the box table, which has one row (the ballot box) for each vote. */
public final class BoxRows {
    private static final String INSERT =
            """
            INSERT INTO box (proposal_id, space_id, choices, rules, rules_hash, starts_at, ends_at, scheduled_ends_at,
                state, published_at, labels, title, meeting, rehearsal)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, 'WAITING', ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE space_id = space_id\
            """;
    private static final String FIND =
            """
            SELECT proposal_id, space_id, choices, rules, rules_hash, starts_at, COALESCE(scheduled_ends_at, ends_at),
                published_at, labels, meeting
            FROM box WHERE proposal_id = ?\
            """;
    private static final String STATUS =
            "SELECT proposal_id, state, outcome, starts_at, ends_at, delegated FROM box FORCE INDEX"
                    + " (PRIMARY) WHERE proposal_id ";
    private static final String CHANGE_STATE =
            "UPDATE box SET state = ? WHERE proposal_id = ? AND state = ?";
    private static final String BEGIN =
            "UPDATE box SET state = 'OPEN', voters_listed = ? WHERE proposal_id = ? AND state = 'WAITING'";
    private static final String ANY_ENDED =
            "SELECT 1 FROM box WHERE state IN ('OPEN', 'TALLYING') AND ends_at <= ?";
    private static final String MOVE_END =
            "UPDATE box SET ends_at = ?, moved_because = ? WHERE proposal_id = ? AND state ="
                    + " 'OPEN'";
    private static final String CLOSE =
            "UPDATE box SET state = 'CLOSED', outcome = ? WHERE proposal_id = ? AND state IN ('TALLYING', 'DECRYPTING')";
    private static final String CANCEL =
            """
            UPDATE box SET state = 'CANCELED'
            WHERE proposal_id = ? AND state IN ('WAITING', 'OPEN', 'AWAITING_PAPER', 'TALLYING', 'DECRYPTING', 'HELD')\
            """;
    private static final String MARK_STOPPED =
            "UPDATE box SET stopped_as = ? WHERE proposal_id = ? AND state = 'CLOSED'";
    private static final String ADD_TITLE =
            "UPDATE box SET title = ? WHERE proposal_id = ? AND title IS NULL";
    private static final String SET_RUNOFF_OF =
            "UPDATE box SET runoff_of = ? WHERE proposal_id = ?";
    private static final String RUNOFF_OF =
            "SELECT runoff_of FROM box WHERE proposal_id = ? AND runoff_of IS NOT NULL";
    private static final String ENDED =
            """
            SELECT proposal_id FROM box
            WHERE state = ? AND ends_at <= ? ORDER BY ends_at LIMIT ?\
            """;
    private static final String OPEN =
            "SELECT proposal_id FROM box WHERE state = 'OPEN' ORDER BY ends_at LIMIT ?";

    /** Caches parsed rules by their text: votes often share rules, and lists read many. */
    private static final Cache<String, Rules> RULES =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(1_000).build();

    private BoxRows() {}

    /** Stores a new box; an existing one does not change. */
    public static void insert(Connection connection, Box box, @Nullable String title)
            throws SQLException {
        MeetingPart meeting = box.meeting();
        Sql.of(INSERT, box.proposalId(), box.spaceId(), TextListJson.json(box.choices()))
                .with(box.rules().canonical(), box.rulesHash(), box.startsAt())
                .with(box.scheduledEnd(), box.scheduledEnd(), box.publishedAt())
                .with(TextListJson.json(box.labels()), title)
                .with(
                        meeting == null ? null : MeetingPartJson.json(meeting),
                        meeting != null && meeting.rehearsal())
                .update(connection);
    }

    /** Adds the title of the proposal; an existing one does not change. */
    public static void addTitle(Connection connection, UUID proposalId, String title)
            throws SQLException {
        Sql.of(ADD_TITLE, title, proposalId).update(connection);
    }

    /** Marks a box as the runoff of an earlier vote. */
    static void setRunoffOf(Connection connection, UUID proposalId, UUID firstId)
            throws SQLException {
        Sql.of(SET_RUNOFF_OF, firstId, proposalId).update(connection);
    }

    /** The first round of this runoff; empty if the vote is not a runoff. */
    public static Optional<UUID> runoffOf(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(RUNOFF_OF, proposalId).first(connection, row -> Columns.id(row, 1));
    }

    public static Optional<Box> find(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(FIND, proposalId).first(connection, BoxRows::read);
    }

    public static Optional<BoxStatus> status(Connection connection, UUID proposalId)
            throws SQLException {
        return statuses(List.of(proposalId), "").first(connection, BoxRows::status);
    }

    /**
     * The statuses of one or more boxes. They may be in several shards, so it must not run in a
     * transaction.
     */
    public static Map<UUID, BoxStatus> statuses(Connection connection, Collection<UUID> proposalIds)
            throws SQLException {
        return statuses(proposalIds, "").list(connection, BoxRows::status).stream()
                .collect(Collectors.toMap(BoxStatus::proposalId, status -> status));
    }

    /**
     * Begins a transaction and locks the boxes in key order, in one round trip. The connection does
     * not know of the transaction: end it with a statement.
     *
     * @param exclusively if not, the lock only keeps the boxes from being closed
     */
    public static Map<UUID, BoxStatus> beginAndLock(
            Connection connection, Collection<UUID> proposalIds, boolean exclusively)
            throws SQLException {
        // MariaDB does not support FOR SHARE; both databases support this older form.
        return statuses(
                        proposalIds,
                        exclusively
                                ? " ORDER BY proposal_id FOR UPDATE"
                                : " ORDER BY proposal_id LOCK IN SHARE MODE")
                .listAfter(Sql.of("START TRANSACTION"), connection, BoxRows::status)
                .stream()
                .collect(Collectors.toMap(BoxStatus::proposalId, status -> status));
    }

    /** Locks the box exclusively, so that no ballot can be written. */
    public static Optional<BoxStatus> lock(Connection connection, UUID proposalId)
            throws SQLException {
        return statuses(List.of(proposalId), " FOR UPDATE").first(connection, BoxRows::status);
    }

    /**
     * Changes the state from {@code from} to {@code to}; returns false if the box is in another
     * state.
     */
    public static boolean changeState(
            Connection connection, UUID proposalId, BoxState from, BoxState to)
            throws SQLException {
        return Sql.of(CHANGE_STATE, to, proposalId, from).update(connection) == 1;
    }

    /**
     * Opens a box; returns false if it is not waiting.
     *
     * @param votersListed whether its voters are in voter_space already
     */
    public static boolean markOpen(Connection connection, UUID proposalId, boolean votersListed)
            throws SQLException {
        return Sql.of(BEGIN, votersListed, proposalId).update(connection) == 1;
    }

    /** A query that returns a row if an open or tallying vote ended by {@code endedBy}. */
    public static Sql anyEnded(Instant endedBy) {
        return Sql.of(ANY_ENDED, endedBy);
    }

    /** Moves the end of an open box. The transaction must hold its lock. */
    public static void moveEnd(Connection connection, WindowMoved moved) throws SQLException {
        Sql move = Sql.of(MOVE_END, moved.endsAt(), moved.reason(), moved.proposalId());
        if (move.update(connection) != 1) {
            throw new SQLException("a box was not open although it was locked");
        }
    }

    /** Closes a box whose ballots are final; returns false if it is in another state. */
    public static boolean close(Connection connection, UUID proposalId, String outcome)
            throws SQLException {
        return Sql.of(CLOSE, outcome, proposalId).update(connection) == 1;
    }

    /** Cancels a vote without a result; returns false if it has one. */
    public static boolean cancel(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(CANCEL, proposalId).update(connection) == 1;
    }

    /** Records the veto or cancellation of a closed vote. Its result is kept. */
    public static int markStopped(Connection connection, UUID proposalId, String stoppedAs)
            throws SQLException {
        return Sql.of(MARK_STOPPED, stoppedAs, proposalId).update(connection);
    }

    /** Boxes in {@code state} whose window ended at or before {@code endedBy}, oldest first. */
    public static List<UUID> findEnded(
            Connection connection, BoxState state, Instant endedBy, int limit) throws SQLException {
        return Sql.of(ENDED, state, endedBy, limit).ids(connection);
    }

    /** Boxes that accept ballots, sorted by their end. */
    public static List<UUID> findOpen(Connection connection, int limit) throws SQLException {
        return Sql.of(OPEN, limit).ids(connection);
    }

    private static Sql statuses(Collection<UUID> ids, String lock) {
        return Sql.of(STATUS + "IN ").inList(ids).add(lock);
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

    /**
     * The box in the first nine columns of a row, which must be in this order, and in the column
     * {@code meeting}.
     */
    public static Box read(ResultSet row) throws SQLException {
        String meeting = row.getString("meeting");
        return new Box(
                Columns.id(row, 1),
                Columns.id(row, 2),
                TextListJson.read(row.getString(3)),
                RULES.get(row.getString(4), text -> Rules.parse(text).orElseThrow()),
                row.getString(5),
                Columns.instant(row, 6),
                Columns.instant(row, 7),
                Columns.instant(row, 8),
                TextListJson.read(row.getString(9)),
                meeting == null ? null : MeetingPartJson.read(meeting));
    }

    /** The status in a row's columns state, outcome and ends_at. It ignores delegation. */
    public static BoxStatus readStatus(ResultSet row, Box box) throws SQLException {
        return new BoxStatus(
                box.proposalId(),
                BoxState.valueOf(row.getString("state")),
                row.getString("outcome"),
                box.startsAt(),
                Columns.instant(row, "ends_at"));
    }
}
