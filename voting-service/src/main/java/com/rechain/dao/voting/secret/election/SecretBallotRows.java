package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.ws.rs.PUT;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** The SQL of encrypted ballots. */
public final class SecretBallotRows {
    static final int PAGE = 200;

    private static final String PUT =
            "INSERT INTO secret_ballot (proposal_id, voter_id, ballot) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE ballot = VALUES(ballot)";
    private static final String HISTORY =
            "SELECT MAX(CASE WHEN choice = ? THEN revision END), MAX(revision) FROM ballot_revision WHERE proposal_id = ? AND voter_id = ?";
    private static final String COUNTED =
            """
            SELECT ballot.voter_id, ballot.weight, LEFT(secret.ballot, ?)
            FROM ballot FORCE INDEX (PRIMARY)
                STRAIGHT_JOIN secret_ballot secret ON secret.proposal_id = ballot.proposal_id AND secret.voter_id = ballot.voter_id
            WHERE ballot.proposal_id = ? AND ballot.voter_id > ? AND ballot.weight > 0 ORDER BY ballot.voter_id LIMIT ?\
            """;

    private SecretBallotRows() {}

    /** Whether a voter has sent this same ballot before. */
    public enum BallotHistory {
        NEVER,
        CURRENT,
        REPLACED
    }

    /** A ballot that counts, with its current weight. */
    record WeightedEncryptedBallot(UUID voterId, BigInteger weight, String text) {}

    /** The statement that stores a voter's ballot, replacing any earlier one. */
    public static Sql putting(UUID proposalId, UUID voterId, String ballot) {
        return Sql.of(PUT, proposalId, voterId, ballot);
    }

    public static BallotHistory seen(
            Connection connection, UUID proposalId, UUID voterId, String choice)
            throws SQLException {
        return Sql.of(HISTORY, choice, proposalId, voterId)
                .first(
                        connection,
                        row -> {
                            int revision = row.getInt(1);
                            return revision == 0
                                    ? BallotHistory.NEVER
                                    : revision == row.getInt(2)
                                            ? BallotHistory.CURRENT
                                            : BallotHistory.REPLACED;
                        })
                .orElse(BallotHistory.NEVER);
    }

    /**
     * A page of the ballots that count.
     *
     * @param length the number of characters to read of each
     */
    static List<WeightedEncryptedBallot> counted(
            Connection connection, UUID proposalId, UUID after, int length) throws SQLException {
        return Sql.of(COUNTED, length, proposalId, after, PAGE)
                .list(
                        connection,
                        row ->
                                new WeightedEncryptedBallot(
                                        Columns.id(row, 1),
                                        Columns.number(row, 2),
                                        row.getString(3)));
    }
}
