package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.electorate.freeze.source.FrozenInvitee;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** The SQL that writes the invitees of an electorate. */
final class FrozenInviteeRows {
    private static final String INSERT =
            "INSERT INTO electorate_invitee (proposal_id, invitation_id, invitee_id, weight) VALUES (?, ?, ?, ?)";
    private static final String CLEAR =
            "DELETE FROM electorate_invitee WHERE proposal_id = ? LIMIT ?";
    private static final String MARK = "UPDATE box SET has_invitees = TRUE WHERE proposal_id = ?";

    private FrozenInviteeRows() {}

    static void insert(Connection connection, UUID proposalId, List<FrozenInvitee> invitees)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            for (FrozenInvitee invitee : invitees) {
                for (UUID invitationId : invitee.invitationIds()) {
                    Columns.set(insert, 1, proposalId);
                    Columns.set(insert, 2, invitationId);
                    Columns.set(insert, 3, invitee.id());
                    Columns.set(insert, 4, invitee.weight());
                    insert.addBatch();
                }
            }
            insert.executeBatch();
        }
    }

    /** Deletes up to {@code limit} rows; returns how many were deleted. */
    static int clear(Connection connection, UUID proposalId, int limit) throws SQLException {
        return Sql.of(CLEAR, proposalId, limit).update(connection);
    }

    static void markHasInvitees(Connection connection, UUID proposalId) throws SQLException {
        Sql.of(MARK, proposalId).update(connection);
    }
}
