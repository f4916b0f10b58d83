package com.rechain.dao.voting.counting.result;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** The SQL of the result table. */
public final class ResultRows {
    private static final String INSERT =
            """
            INSERT INTO result (proposal_id, round, outcome, document, result_hash, certified_at)
            VALUES (?, 1, ?, ?, ?, ?)\
            """;
    private static final String FIND =
            """
            SELECT proposal_id, outcome, document, result_hash, certified_at FROM result
            WHERE proposal_id = ? ORDER BY round DESC LIMIT 1\
            """;
    // After a vote ends, only closing locks its electorate row. So this lock keeps two instances
    // from closing the same vote, without blocking late ballots.
    private static final String CLAIM =
            "SELECT proposal_id FROM electorate WHERE proposal_id = ? FOR UPDATE SKIP LOCKED";

    private ResultRows() {}

    /** Claims the result for this transaction; returns false if another one is certifying it. */
    public static boolean claim(Connection connection, UUID proposalId) throws SQLException {
        return !Sql.of(CLAIM, proposalId).ids(connection).isEmpty();
    }

    public static void insert(Connection connection, StoredResult result) throws SQLException {
        Sql.of(INSERT)
                .with(
                        result.proposalId(),
                        result.outcome(),
                        result.document(),
                        result.resultHash(),
                        result.certifiedAt())
                .update(connection);
    }

    public static Optional<StoredResult> find(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(FIND, proposalId)
                .first(
                        connection,
                        row ->
                                new StoredResult(
                                        Columns.id(row, 1),
                                        row.getString(2),
                                        row.getString(3),
                                        row.getString(4),
                                        Columns.instant(row, 5)));
    }
}
