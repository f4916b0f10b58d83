package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores the public credentials: the keys that verify the signatures of secret ballots. */
public final class CredentialRows {
    private static final String ADD =
            "INSERT INTO secret_credential (proposal_id, voter_id, credential) VALUES ";
    private static final String CLEAR =
            "DELETE FROM secret_credential WHERE proposal_id = ? LIMIT ?";
    private static final String FIND =
            "SELECT credential FROM secret_credential WHERE proposal_id = ? AND voter_id = ?";
    private static final String PAGE =
            "SELECT voter_id, credential FROM secret_credential WHERE proposal_id = ? AND voter_id > ? ORDER BY voter_id LIMIT ?";

    private CredentialRows() {}

    /** The public credential of an entry of the electorate. */
    public record VoterCredential(UUID voterId, String credential) {
        /** The credential's line in an archive. */
        public String line() {
            return voterId + " " + credential;
        }
    }

    public static void add(Connection connection, UUID proposalId, List<VoterCredential> some)
            throws SQLException {
        Sql.of(ADD)
                .rows(some, one -> Sql.row(proposalId, one.voterId(), one.credential()))
                .update(connection);
    }

    public static int clear(Connection connection, UUID proposalId, int limit) throws SQLException {
        return Sql.of(CLEAR, proposalId, limit).update(connection);
    }

    public static Optional<String> find(Connection connection, UUID proposalId, UUID voterId)
            throws SQLException {
        return Sql.of(FIND, proposalId, voterId).first(connection, row -> row.getString(1));
    }

    public static List<VoterCredential> page(
            Connection connection, UUID proposalId, UUID after, int limit) throws SQLException {
        return Sql.of(PAGE, proposalId, after, limit)
                .list(connection, row -> new VoterCredential(Columns.id(row, 1), row.getString(2)));
    }
}
