package com.rechain.dao.perf.pools;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.pools.PoolBenchmark.Point;
import com.rechain.dao.services.Schema;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import picocli.CommandLine.Command;

/**
 * {@code ./dao perf pools}: measures uncached lists and batches of thirty votes, with 64 callers
 * and pools of 1 to 32 connections, on the running platform's databases. It writes into a temporary
 * schema.
 */
@Command(name = "pools", description = "Measures connection pools with 1 to 32 connections.")
public final class PoolsCommand implements PerfCommand {
    private static final int[] SIZES = {1, 2, 4, 8, 16, 32};
    private static final Duration TIME_PER_SIZE = Duration.ofSeconds(4);
    private static final int BATCH = 30;
    private static final String TEMPORARY_SCHEMA = "pool_curve";

    @Override
    public int run(Path root) throws SQLException, InterruptedException {
        PlatformDatabases target = PlatformDatabases.running(root);
        measureAndPrint(
                "uncached lists",
                new PoolBenchmark(PoolWorkload.listMiss(), TIME_PER_SIZE),
                () -> target.replica(Schema.PROPOSALS));
        Database primary = target.backing().primary();
        PoolWorkload.prepareVotes(Sql.on(primary));
        measureAndPrint(
                "votes in batches of 30",
                new PoolBenchmark(PoolWorkload.votes(BATCH), TIME_PER_SIZE),
                () -> connectToTemporarySchema(primary));
        Sql.on(primary).execute("DROP DATABASE " + TEMPORARY_SCHEMA);
        return 0;
    }

    private static Connection connectToTemporarySchema(Database primary) throws SQLException {
        String url =
                "jdbc:mysql://%s/%s?sslMode=DISABLED&allowPublicKeyRetrieval=true&rewriteBatchedStatements=true"
                        .formatted(primary.server().address(), TEMPORARY_SCHEMA);
        return DriverManager.getConnection(url, primary.admin().name(), primary.admin().password());
    }

    private static void measureAndPrint(String what, PoolBenchmark curve, Sql.Opener opener)
            throws SQLException, InterruptedException {
        System.out.printf("%n%s, 64 callers%n", what);
        System.out.printf(
                "%12s %10s %14s %10s %10s%n",
                "connections", "per s", "wait p99 ms", "p99 ms", "refused");
        for (int size : SIZES) {
            Point point = curve.measure(size, opener);
            System.out.printf(
                    "%12d %,10.0f %14.1f %10.1f %,10d%n",
                    point.size(),
                    point.perSecond(),
                    point.waitMillis(),
                    point.millis(),
                    point.refused());
        }
    }
}
