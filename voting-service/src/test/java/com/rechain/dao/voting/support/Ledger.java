package com.rechain.dao.voting.support;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.test.statement.StatementLog;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Reads the tables directly, to check what is really stored. */
@Singleton
public class Ledger {
    private final Primary primary;

    Ledger(Primary primary) {
        this.primary = primary;
    }

    public Tally counters(UUID proposalId) {
        return primary.call(connection -> TallyRows.running(connection, box(proposalId)));
    }

    public Tally recount(UUID proposalId) {
        return primary.call(connection -> TallyRows.recount(connection, box(proposalId)));
    }

    public Box box(UUID proposalId) {
        return primary.call(connection -> BoxRows.find(connection, proposalId).orElseThrow());
    }

    public String state(UUID proposalId) {
        return row(proposalId).state().name();
    }

    public BoxStatus row(UUID proposalId) {
        return primary.call(connection -> BoxRows.status(connection, proposalId).orElseThrow());
    }

    public long currentBallots(UUID proposalId) {
        return count("SELECT COUNT(*) FROM ballot WHERE proposal_id = ?", proposalId);
    }

    public long revisions(UUID proposalId) {
        return count("SELECT COUNT(*) FROM ballot_revision WHERE proposal_id = ?", proposalId);
    }

    public long keys(UUID proposalId) {
        return count("SELECT COUNT(*) FROM idempotency_key WHERE scope_id = ?", proposalId);
    }

    public long entries(UUID proposalId) {
        return count("SELECT COUNT(*) FROM electorate_entry WHERE proposal_id = ?", proposalId);
    }

    /** The weight of every current ballot. */
    public Map<UUID, BigInteger> weights(UUID proposalId) {
        return primary.call(connection -> {
            Map<UUID, BigInteger> weights = new HashMap<>();
            try (PreparedStatement select =
                    connection.prepareStatement(
                            "SELECT voter_id, weight FROM ballot WHERE proposal_id = ?")) {
                Columns.set(select, 1, proposalId);
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        weights.put(Columns.id(row, 1), Columns.number(row, 2));
                    }
                }
            }
            return weights;
        });
    }

    /** How many entries differ from the sum of their flows. */
    public long entriesAtOdds(UUID proposalId) {
        return count(
                """
                SELECT COUNT(*) FROM electorate_entry e
                LEFT JOIN (
                    SELECT proposal_id, target_id, SUM(amount) AS received,
                        SUM(IF(overridden_by IS NULL, 0, amount)) AS overridden
                    FROM electorate_flow GROUP BY proposal_id, target_id) f
                    ON f.proposal_id = e.proposal_id AND f.target_id = e.voter_id
                WHERE e.proposal_id = ? AND (e.received_weight <> COALESCE(f.received, 0)
                    OR e.overridden_weight <> COALESCE(f.overridden, 0))\
                """,
                proposalId);
    }

    /** How often ballots have lost weight. */
    public long reweightings(UUID proposalId) {
        return count("SELECT COUNT(*) FROM ballot_reweighting WHERE proposal_id = ?", proposalId);
    }

    /** How often freezing this electorate has been attempted. */
    public long attempts(UUID proposalId) {
        return count("SELECT attempts FROM electorate WHERE proposal_id = ?", proposalId);
    }

    /** The stored title of the proposal; null if there is none. */
    public String title(UUID proposalId) {
        return primary.call(connection -> {
            try (PreparedStatement select =
                    connection.prepareStatement("SELECT title FROM box WHERE proposal_id = ?")) {
                Columns.set(select, 1, proposalId);
                try (ResultSet row = select.executeQuery()) {
                    row.next();
                    return row.getString(1);
                }
            }
        });
    }

    private long count(String sql, UUID proposalId) {
        return primary.call(connection -> {
            try (PreparedStatement select = connection.prepareStatement(sql)) {
                Columns.set(select, 1, proposalId);
                try (ResultSet row = select.executeQuery()) {
                    row.next();
                    return row.getLong(1);
                }
            }
        });
    }

    /**
     * Changes rows directly in the database; the first parameter of the statement is the proposal.
     */
    public void tamper(String sql, UUID proposalId) {
        primary.transact(connection -> {
            try (PreparedStatement update = connection.prepareStatement(sql)) {
                Columns.set(update, 1, proposalId);
                // It is no statement of the service, so ShardRoutes must not run it again.
                System.setProperty(StatementLog.PAUSED, "true");
                return update.executeUpdate();
            } finally {
                System.clearProperty(StatementLog.PAUSED);
            }
        });
    }
}
