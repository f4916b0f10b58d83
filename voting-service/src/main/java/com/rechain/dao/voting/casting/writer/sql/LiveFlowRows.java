package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.casting.writer.decision.FlowKey;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the live flows of voters: delegated weight that has not been taken back. A flow changes
 * only under the lock of its delegate's electorate entry, and it can only end. So a read without
 * locks finds all flows that may matter, and a read under those locks is exact.
 */
final class LiveFlowRows {
    private static final String LIVE =
            """
            SELECT via.proposal_id, via.via_id, flow.flow_no, flow.target_id, flow.amount
            FROM electorate_flow_via via FORCE INDEX (PRIMARY)
            JOIN electorate_flow flow FORCE INDEX (PRIMARY)
                ON flow.proposal_id = via.proposal_id AND flow.flow_no = via.flow_no
            WHERE (%s) AND flow.overridden_by IS NULL\
            """;

    private LiveFlowRows() {}

    /** The live flows, by the voter whose first ballot ends them. */
    static Map<BallotKey, List<FlowKey.LiveFlow>> findByVoter(
            Connection connection, Collection<BallotKey> voters) throws SQLException {
        if (voters.isEmpty()) {
            return Map.of();
        }
        Map<BallotKey, List<FlowKey.LiveFlow>> flows = new HashMap<>();
        String sql = LIVE.formatted(BallotKeyClause.where("via", "via_id", voters));
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            BallotKeyClause.bind(select, voters);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    FlowKey key = new FlowKey(Columns.id(row, 1), row.getInt(3));
                    flows.computeIfAbsent(BallotKeyClause.key(row), _ -> new ArrayList<>())
                            .add(
                                    new FlowKey.LiveFlow(
                                            key, Columns.id(row, 4), Columns.number(row, 5)));
                }
            }
        }
        return flows;
    }
}
