package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.note.SignedNote;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL of the single row with the public log's state and the lease for appending to it. */
public final class LogHeadRows {
    // Leases use only the database's clock, and last two seconds.
    private static final String FIND =
            """
            SELECT size, subtrees, checkpoint, witnessed, leader, lease_until > UTC_TIMESTAMP(6)
            FROM log_head WHERE lane = 0\
            """;
    private static final String TAKE_LEASE =
            """
            UPDATE log_head SET leader = ?, lease_until = UTC_TIMESTAMP(6) + INTERVAL 2 SECOND
            WHERE lane = 0 AND (lease_until IS NULL OR lease_until <= UTC_TIMESTAMP(6))\
            """;
    private static final String ADVANCE =
            """
            UPDATE log_head SET size = ?, subtrees = ?, checkpoint = ?, leader = ?,
                lease_until = UTC_TIMESTAMP(6) + INTERVAL 2 SECOND
            WHERE lane = 0 AND checkpoint <=> ?\
            """;
    private static final String END_ORIGIN =
            "UPDATE log_head SET checkpoint = NULL WHERE lane = 0 AND checkpoint = ?";
    private static final String WITNESSED =
            "UPDATE log_head SET witnessed = ? WHERE lane = 0 AND size >= ?";

    private LogHeadRows() {}

    public static LogHead find(Connection connection) throws SQLException {
        return Sql.of(FIND).first(connection, LogHeadRows::read).orElseThrow();
    }

    /** Takes the lease; returns false if an unexpired lease exists. */
    public static boolean takeLease(Connection connection, UUID sequencer) throws SQLException {
        return Sql.of(TAKE_LEASE, sequencer).update(connection) == 1;
    }

    /**
     * Publishes a checkpoint and renews the lease; returns false if the head is no longer at {@code
     * before}.
     */
    public static boolean advance(
            Connection connection,
            @Nullable SignedCheckpoint before,
            MerkleTree tree,
            SignedNote note,
            UUID sequencer)
            throws SQLException {
        return Sql.of(ADVANCE, tree.size(), tree.state(), note.toString(), sequencer)
                        .with(before == null ? null : before.note().toString())
                        .update(connection)
                == 1;
    }

    /**
     * Clears the checkpoint, so that the log restarts under a new name; false if it has changed.
     */
    public static boolean endOrigin(Connection connection, SignedCheckpoint last)
            throws SQLException {
        return Sql.of(END_ORIGIN, last.note().toString()).update(connection) == 1;
    }

    public static int storeWitnessed(Connection connection, SignedCheckpoint cosigned)
            throws SQLException {
        return Sql.of(WITNESSED, cosigned.note().toString(), cosigned.size()).update(connection);
    }

    private static LogHead read(ResultSet row) throws SQLException {
        SignedCheckpoint signed = SignedCheckpoint.stored(row.getString(3));
        SignedCheckpoint witnessed = SignedCheckpoint.stored(row.getString(4));
        boolean sameOrigin =
                signed != null && witnessed != null && witnessed.origin().equals(signed.origin());
        return new LogHead(
                MerkleTree.resume(row.getLong(1), row.getBytes(2)),
                signed,
                sameOrigin ? witnessed : null,
                row.getBoolean(6) ? Columns.id(row, 5) : null);
    }
}
