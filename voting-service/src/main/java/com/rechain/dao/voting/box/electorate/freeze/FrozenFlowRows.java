package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.voting.box.electorate.freeze.source.NumberedFlow;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** The SQL that writes an electorate's flows: amounts of delegated weight, with their paths. */
final class FrozenFlowRows {
    private static final String INSERT =
            """
            INSERT INTO electorate_flow (proposal_id, flow_no, owner_id, target_id, amount, path, owner_address)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String INSERT_VIA =
            "INSERT INTO electorate_flow_via (proposal_id, via_id, flow_no) VALUES (?, ?, ?)";
    private static final String CLEAR = "DELETE FROM electorate_flow WHERE proposal_id = ? LIMIT ?";
    private static final String CLEAR_VIA =
            "DELETE FROM electorate_flow_via WHERE proposal_id = ? LIMIT ?";
    private static final String MARK_DELEGATED =
            "UPDATE box SET delegated = TRUE WHERE proposal_id = ?";

    private FrozenFlowRows() {}

    static void insert(Connection connection, UUID proposalId, List<NumberedFlow> flows)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT);
                PreparedStatement via = connection.prepareStatement(INSERT_VIA)) {
            for (NumberedFlow numbered : flows) {
                Flow flow = numbered.flow();
                Columns.set(insert, 1, proposalId);
                insert.setInt(2, numbered.number());
                Columns.set(insert, 3, flow.ownerId());
                Columns.set(insert, 4, flow.targetId());
                Columns.set(insert, 5, flow.amount());
                insert.setString(6, CanonicalJson.text(flow.pathJson()));
                insert.setBytes(7, AddressColumn.bytes(numbered.ownerAddress()));
                insert.addBatch();
                for (UUID member : flow.via()) {
                    Columns.set(via, 1, proposalId);
                    Columns.set(via, 2, member);
                    via.setInt(3, numbered.number());
                    via.addBatch();
                }
            }
            insert.executeBatch();
            via.executeBatch();
        }
    }

    /** Deletes up to {@code limit} rows of each table; returns the larger number. */
    static int clear(Connection connection, UUID proposalId, int limit) throws SQLException {
        return Math.max(
                Sql.of(CLEAR, proposalId, limit).update(connection),
                Sql.of(CLEAR_VIA, proposalId, limit).update(connection));
    }

    static void markDelegated(Connection connection, UUID proposalId) throws SQLException {
        Sql.of(MARK_DELEGATED, proposalId).update(connection);
    }
}
