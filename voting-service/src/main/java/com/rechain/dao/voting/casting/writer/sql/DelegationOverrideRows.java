package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.casting.writer.decision.BallotReweighted;
import com.rechain.dao.voting.casting.writer.decision.DelegationOverrides;
import com.rechain.dao.voting.casting.writer.decision.FlowKey;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Writes the weight that voters take back from their delegates by voting in person. */
final class DelegationOverrideRows {
    private static final String FLOW =
            """
            UPDATE electorate_flow SET overridden_by = ?
            WHERE proposal_id = ? AND overridden_by IS NULL AND flow_no IN \
            """;
    private static final String ENTRY =
            """
            UPDATE electorate_entry SET overridden_weight = overridden_weight + ?
            WHERE proposal_id = ? AND voter_id = ?\
            """;
    private static final String BALLOT =
            "UPDATE ballot SET weight = ? WHERE proposal_id = ? AND voter_id = ?";
    private static final String HISTORY =
            """
            INSERT INTO ballot_reweighting
                (proposal_id, voter_id, overridden_by, revision, weight_before, weight_after, at)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;

    private DelegationOverrideRows() {}

    static void write(Connection connection, DelegationOverrides overrides) throws SQLException {

        updateFlows(connection, overrides.endedFlows());
        updateEntries(connection, overrides.weightLosses());
        if (!overrides.reweightedBallots().isEmpty()) {
            updateBallots(connection, overrides.reweightedBallots());
            insertHistory(connection, overrides.reweightedBallots());
        }
    }

    /** Uses one statement for all flows that one ballot ends. */
    private static void updateFlows(Connection connection, Map<FlowKey, UUID> flows)
            throws SQLException {
        Map<BallotKey, List<Integer>> byVoter = new LinkedHashMap<>();
        flows.forEach((flow, voter) ->
                byVoter.computeIfAbsent(
                                new BallotKey(flow.proposalId(), voter), _ -> new ArrayList<>())
                        .add(flow.number()));
        for (Map.Entry<BallotKey, List<Integer>> one : byVoter.entrySet()) {
            updateFlows(connection, one.getKey(), one.getValue());
        }
    }

    private static void updateFlows(Connection connection, BallotKey voter, List<Integer> numbers)
            throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement(FLOW + Sql.marks(numbers.size()))) {
            Columns.set(update, 1, voter.voterId());
            Columns.set(update, 2, voter.proposalId());
            for (int i = 0; i < numbers.size(); i++) {
                update.setInt(3 + i, numbers.get(i));
            }
            requireRowCount(update.executeUpdate(), numbers.size());
        }
    }

    private static void updateEntries(Connection connection, Map<BallotKey, BigInteger> entries)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(ENTRY)) {
            for (Map.Entry<BallotKey, BigInteger> entry : entries.entrySet()) {
                // Bind a decimal: the database would convert a string to DOUBLE and round it.
                update.setBigDecimal(1, new BigDecimal(entry.getValue()));
                Columns.set(update, 2, entry.getKey().proposalId());
                Columns.set(update, 3, entry.getKey().voterId());
                update.addBatch();
            }
            requireRowCount(update.executeBatch());
        }
    }

    /**
     * Writes the changes in their order: if a ballot changes several times, the last change stays.
     */
    private static void updateBallots(Connection connection, Iterable<BallotReweighted> ballots)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(BALLOT)) {
            for (BallotReweighted reweighted : ballots) {
                Columns.set(update, 1, reweighted.after());
                Columns.set(update, 2, reweighted.ballot().proposalId());
                Columns.set(update, 3, reweighted.ballot().voterId());
                update.addBatch();
            }
            requireRowCount(update.executeBatch());
        }
    }

    private static void insertHistory(Connection connection, Iterable<BallotReweighted> ballots)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(HISTORY)) {
            for (BallotReweighted reweighted : ballots) {
                Columns.set(insert, 1, reweighted.ballot().proposalId());
                Columns.set(insert, 2, reweighted.ballot().voterId());
                Columns.set(insert, 3, reweighted.by());
                insert.setInt(4, reweighted.revision());
                Columns.set(insert, 5, reweighted.before());
                Columns.set(insert, 6, reweighted.after());
                Columns.set(insert, 7, reweighted.at());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static void requireRowCount(int[] matched) throws SQLException {
        for (int rows : matched) {
            requireRowCount(rows, 1);
        }
    }

    /**
     * All these rows exist and are locked, so any other count is a bug and aborts the transaction.
     */
    private static void requireRowCount(int matched, int expected) throws SQLException {
        if (matched != expected) {
            throw new SQLException(
                    "a flow, entry or ballot changed although the electorate entry was locked");
        }
    }
}
