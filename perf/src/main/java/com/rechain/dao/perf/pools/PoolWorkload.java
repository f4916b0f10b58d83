package com.rechain.dao.perf.pools;

import com.rechain.dao.perf.platform.Sql;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The work that a caller repeats with a connection.
 *
 * @param size the number of operations in one run
 */
record PoolWorkload(int size, Sql.Action<Connection> action) {

    /** Reads the first page of the list, uncached, like proposal-service. */
    static PoolWorkload listMiss() {
        String sql =
                """
                SELECT p.id, p.space_id, p.title, p.status, p.outcome, p.starts_at, p.ends_at, p.listed_at FROM (
                    SELECT p.id FROM proposal p JOIN space_reference s ON s.id = p.space_id AND s.visibility = 'PUBLIC'
                    WHERE p.status <> 'DRAFT' ORDER BY p.listed_at DESC, p.id DESC LIMIT 21) page
                JOIN proposal p ON p.id = page.id ORDER BY p.listed_at DESC, p.id DESC\
                """;
        return new PoolWorkload(
                1, connection -> Sql.on(connection).list(sql, row -> row.getString("title")));
    }

    /** Writes a batch of votes: rows of a ballot's size and a durable commit. */
    static PoolWorkload votes(int batch) {
        String insert =
                "INSERT INTO pool_ballot (proposal_id, voter_id, choice, weight, ballot_hash, cast_at) VALUES (?, ?, '1', ?, ?, NOW(6))";
        return new PoolWorkload(
                batch,
                connection -> {
                    connection.setAutoCommit(false);
                    try (PreparedStatement statement = connection.prepareStatement(insert)) {
                        for (int i = 0; i < batch; i++) {
                            statement.setBytes(1, new byte[16]);
                            statement.setBytes(2, random(16));
                            statement.setObject(3, BigInteger.TEN);
                            statement.setBytes(4, random(32));
                            statement.addBatch();
                        }
                        statement.executeBatch();
                    }
                    connection.commit();
                });
    }

    /** Creates the table that {@link #votes} writes to. */
    static void prepareVotes(Sql admin) {
        admin.execute("DROP DATABASE IF EXISTS pool_curve");
        admin.execute("CREATE DATABASE pool_curve");
        admin.execute(
                """
                CREATE TABLE pool_curve.pool_ballot (
                    proposal_id BINARY(16) NOT NULL, voter_id BINARY(16) NOT NULL, choice VARCHAR(64) NOT NULL,
                    weight DECIMAL(38) NOT NULL, ballot_hash BINARY(32) NOT NULL, cast_at DATETIME(6) NOT NULL,
                    PRIMARY KEY (proposal_id, voter_id))\
                """);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }
}
