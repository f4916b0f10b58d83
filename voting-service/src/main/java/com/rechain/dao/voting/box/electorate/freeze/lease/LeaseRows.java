package com.rechain.dao.voting.box.electorate.freeze.lease;

import com.rechain.dao.platform.domain.token.WaitingFor;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The SQL that takes, renews and releases the lease of an electorate. */
public final class LeaseRows {
    private static final String DUE_AND_UNLEASED =
            "state = 'WAITING' AND next_attempt_at < ? AND (lease_until IS NULL OR lease_until < ?)";
    // Several leases are read at once, because other instances may take the first ones.
    public static final int BATCH_SIZE = 8;

    private static final String DUE =
            "SELECT proposal_id, space_id, taken_at, attempts, weight_decimals FROM electorate WHERE %s AND of_holders = ? ORDER BY next_attempt_at LIMIT ?"
                    .formatted(DUE_AND_UNLEASED);
    private static final String ANY_DUE =
            "SELECT 1 FROM electorate WHERE %s AND of_holders = ?".formatted(DUE_AND_UNLEASED);
    private static final String TAKE =
            "UPDATE electorate SET lease_owner = ?, lease_until = ?, attempts = attempts + 1 WHERE proposal_id = ? AND attempts = ? AND %s"
                    .formatted(DUE_AND_UNLEASED);
    private static final String RENEW =
            """
            UPDATE electorate SET lease_until = ?
            WHERE proposal_id = ? AND lease_owner = ? AND state = 'WAITING'\
            """;
    private static final String RELEASE =
            """
            UPDATE electorate SET lease_owner = NULL, lease_until = NULL, next_attempt_at = ?, waiting_for = ?
            WHERE proposal_id = ? AND lease_owner = ? AND state = 'WAITING'\
            """;

    private LeaseRows() {}

    /**
     * Candidate leases for due electorates, most overdue first. The instant to freeze is strictly
     * in the past. Takes no locks, because the rows may be in several shards.
     */
    public static List<FreezeLease> due(Connection connection, FreezeQueue lane, Instant now)
            throws SQLException {
        return Sql.of(DUE, now, now, lane == FreezeQueue.HOLDERS, BATCH_SIZE)
                .list(
                        connection,
                        row ->
                                new FreezeLease(
                                        Columns.id(row, 1),
                                        Columns.id(row, 2),
                                        Ids.next(),
                                        Columns.instant(row, 3),
                                        row.getInt(4) + 1,
                                        Columns.integerOrNull(row, "weight_decimals")));
    }

    /** A query that returns a row if {@link #due} would return a lease. */
    public static List<Sql> anyDue(FreezeQueue lane, Instant now) {
        return List.of(Sql.of(ANY_DUE, now, now, lane == FreezeQueue.HOLDERS));
    }

    /** Takes a lease; returns false if another instance was quicker. */
    public static boolean take(Connection connection, FreezeLease lease, Instant now, Instant until)
            throws SQLException {
        return Sql.of(TAKE)
                        .with(
                                lease.owner(),
                                until,
                                lease.proposalId(),
                                lease.attempts() - 1,
                                now,
                                now)
                        .update(connection)
                == 1;
    }

    /**
     * Renews the lease until {@code until}, and locks its row until the transaction ends.
     *
     * @throws LeaseLostException if the lease is lost
     */
    static void renew(Connection connection, FreezeLease lease, Instant until) throws SQLException {
        if (Sql.of(RENEW, until, lease.proposalId(), lease.owner()).update(connection) != 1) {
            throw new LeaseLostException(lease.proposalId());
        }
    }

    public static int release(
            Connection connection,
            FreezeLease lease,
            Instant nextAttempt,
            @Nullable WaitingFor reason)
            throws SQLException {
        return Sql.of(RELEASE, nextAttempt, reason, lease.proposalId(), lease.owner())
                .update(connection);
    }
}
