package com.rechain.dao.voting.box.electorate;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.electorate.VoterView.FlowView;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Reads the flows of a vote: amounts of delegated weight, each from its owner to a delegate. */
final class FlowRows {
    private static final String FLOWS_OF_VOTER =
            """
            SELECT flow_no, owner_id, amount, path, overridden_by, owner_address FROM electorate_flow
            WHERE proposal_id = ? AND %s = ? AND flow_no > ? ORDER BY flow_no LIMIT ?\
            """;

    // Meeting votes have no chains of delegation, so a flow's target is its only hop.
    private static final String FLOW_OF_ENTIRE_WEIGHT =
"""
SELECT flow.flow_no FROM electorate_flow flow
JOIN electorate_entry entry ON entry.proposal_id = flow.proposal_id AND entry.voter_id = flow.owner_id
WHERE flow.proposal_id = ? AND flow.owner_id = ? AND flow.target_id = ?
AND flow.amount = entry.own_weight + entry.received_weight\
""";

    private FlowRows() {}

    static boolean delegatesEntireWeight(
            Connection connection, UUID proposalId, UUID ownerId, UUID targetId)
            throws SQLException {
        return Sql.of(FLOW_OF_ENTIRE_WEIGHT, proposalId, ownerId, targetId)
                .first(connection, row -> row.getInt(1))
                .isPresent();
    }

    /** Selects up to {@code limit} flows of a voter with numbers above {@code after}. */
    record FlowQuery(UUID proposalId, UUID voterId, int after, int limit) {}

    static List<FlowView> received(Connection connection, FlowQuery query) throws SQLException {
        return select(connection, "target_id", query);
    }

    static List<FlowView> given(Connection connection, FlowQuery query) throws SQLException {
        return select(connection, "owner_id", query);
    }

    private static List<FlowView> select(Connection connection, String column, FlowQuery query)
            throws SQLException {
        return Sql.of(FLOWS_OF_VOTER.formatted(column))
                .with(query.proposalId(), query.voterId(), query.after(), query.limit())
                .list(
                        connection,
                        row ->
                                new FlowView(
                                        row.getInt(1),
                                        Columns.id(row, 2),
                                        AddressColumn.read(row, 6),
                                        Columns.number(row, 3).toString(),
                                        row.getString(4),
                                        Columns.idOrNull(row, 5)));
    }
}
