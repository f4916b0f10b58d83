package com.rechain.dao.perf.peer;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the database's rate of durable commits without our services, as a baseline. Each
 * connection repeatedly inserts and commits a row of a ballot's size on the platform's own server.
 */
public record CommitBaseline(Database database) {
    private static final String CREATE =
            """
            CREATE TABLE raw_commit (
                id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
                proposal_id BINARY(16) NOT NULL, voter_id BINARY(16) NOT NULL,
                choice VARCHAR(64) NOT NULL, hash BINARY(32) NOT NULL, cast_at DATETIME(6) NOT NULL)\
            """;
    private static final String INSERT =
            "INSERT INTO raw_commit (proposal_id, voter_id, choice, hash, cast_at) VALUES (?, ?, ?, ?, NOW(6))";

    private static final String SCRATCH = "raw_commits";
    private static final String DROP = "DROP DATABASE IF EXISTS " + SCRATCH;

    /** The commits per second over {@code connections} connections. */
    public double measure(int connections, Duration duration)
            throws SQLException, InterruptedException {
        Sql.on(database).execute(DROP, "CREATE DATABASE " + SCRATCH);
        Sql.opening(this::connect).execute(CREATE);
        long commits = 0;
        long deadline = System.nanoTime() + duration.toNanos();
        long started = System.nanoTime();
        try (ExecutorService workers = Executors.newFixedThreadPool(connections)) {
            Callable<Long> committer = () -> commitUntil(deadline);
            for (Future<Long> worker :
                    workers.invokeAll(Collections.nCopies(connections, committer))) {
                commits += worker.get();
            }
        } catch (ExecutionException e) {
            throw new SQLException("a raw connection failed", e.getCause());
        } finally {
            Sql.on(database).execute(DROP);
        }
        return commits * 1e9 / (System.nanoTime() - started);
    }

    private long commitUntil(long deadline) throws SQLException {
        long commits = 0;
        byte[] id = new byte[16];
        byte[] hash = new byte[32];
        try (Connection connection = connect();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            connection.setAutoCommit(false);
            while (System.nanoTime() < deadline) {
                insert.setBytes(1, id);
                insert.setBytes(2, id);
                insert.setString(3, "1");
                insert.setBytes(4, hash);
                insert.executeUpdate();
                connection.commit();
                commits++;
            }
        }
        return commits;
    }

    private Connection connect() throws SQLException {
        return database.connect(database.admin(), SCRATCH);
    }
}
