package com.rechain.dao.voting.box.intake;

import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/** The SQL that records a veto or cancellation of a closed vote. The result is kept. */
final class StopRows {
    private static final String MARK =
            "UPDATE box SET stopped_as = ? WHERE proposal_id = ? AND state = 'CLOSED'";

    private StopRows() {}

    static int markStopped(Connection connection, UUID proposalId, String state)
            throws SQLException {
        return Sql.of(MARK).with(state, proposalId).update(connection);
    }
}
