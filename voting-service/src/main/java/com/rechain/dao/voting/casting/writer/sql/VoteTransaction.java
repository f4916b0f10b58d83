package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.RecordedCast;
import io.agroal.api.AgroalDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Writes each batch in one transaction on the primary, at READ COMMITTED. It takes four round
 * trips: begin and lock the boxes, lock the entries, write, commit. The transaction is begun with
 * SQL, so it must be ended with SQL too, not through JDBC.
 */
public final class VoteTransaction implements BatchStore {
    private static final Logger LOG = Logger.getLogger(VoteTransaction.class);

    private final AgroalDataSource primary;
    private final Clock clock;
    private final PrimaryTime time;
    private final int shard;

    /**
     * {@code shard} selects this writer's rows of the tally counters, which spreads their locks.
     */
    public VoteTransaction(AgroalDataSource primary, Clock clock, PrimaryTime time, int shard) {
        this.time = time;
        this.primary = primary;
        this.clock = clock;
        this.shard = shard;
    }

    @Override
    public CommittedBatch write(List<SubmittedBallot> batch) throws SQLException {
        try (Connection connection = primary.getConnection()) {
            BatchPlan plan = prepare(connection, batch);
            commit(connection, plan);
            return new CommittedBatch(plan.outcomes(), time.latest());
        }
    }

    private BatchPlan prepare(Connection connection, List<SubmittedBallot> batch)
            throws SQLException {
        try {
            Instant now = clock.instant();
            BatchFacts facts = BatchLockRows.beginAndLock(connection, batch);
            BatchPlan plan = BatchPlan.of(batch, facts);
            Map<UUID, Instant> ends =
                    new VoteEndMover(connection, batch, facts).moveEnds(plan, now);
            if (!ends.isEmpty()) {
                // With the new end, other ballots of the batch may be in time or too late.
                plan = BatchPlan.of(batch, facts.withEnds(ends));
            }
            BatchWriteRows.write(connection, plan, shard, now);
            return plan;
        } catch (SQLException e) {
            // A driver that loses its connection in the middle of a batch reports a closed
            // statement.
            throw rollBack(connection) ? e : new SQLNonTransientConnectionException(e);
        } catch (RuntimeException | Error e) {
            rollBack(connection);
            throw e;
        }
    }

    private static void commit(Connection connection, BatchPlan plan) throws SQLException {
        try {
            Sql.of("COMMIT").update(connection);
        } catch (SQLException e) {
            rollBack(connection);
            throw new CommitUnknownException(plan, e);
        }
    }

    /** Rolls back; returns false if the connection is lost, in which case the server does it. */
    private static boolean rollBack(Connection connection) {
        try {
            Sql.of("ROLLBACK").update(connection);
            return true;
        } catch (SQLException e) {
            LOG.debugf(
                    "Failed to roll back; the server does it when the connection ends: %s",
                    e.getMessage());
            return false;
        }
    }

    /**
     * The lost transaction locks its voters' entries until it ends. Taking the same locks waits for
     * that, so the answer is final.
     */
    @Override
    public Optional<CommittedBatch> findWritten(BatchPlan plan) throws SQLException {
        try (Connection connection = primary.getConnection()) {
            Sql.of("START TRANSACTION").update(connection);
            try {
                return isWritten(connection, plan)
                        ? Optional.of(new CommittedBatch(plan.outcomes(), time.latest()))
                        : Optional.empty();
            } finally {
                rollBack(connection);
            }
        }
    }

    private static boolean isWritten(Connection connection, BatchPlan plan) throws SQLException {
        if (plan.recorded().isEmpty()) {
            return true;
        }
        BatchLockRows.lockEntries(connection, voters(plan), "");
        return BatchLockRows.isRecorded(connection, plan.recorded().getFirst().receipt());
    }

    private static SortedSet<BallotKey> voters(BatchPlan plan) {
        return plan.recorded().stream()
                .map(RecordedCast::cast)
                .map(SubmittedBallot::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
