package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.Schema;
import com.rechain.dao.services.ServiceName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Measures reading the running tally of a vote with a million ballots, and compares it with a vote
 * without ballots.
 */
public final class TallyReadBenchmark implements Benchmark {
    private static final FigureTarget P50 = FigureTarget.of("p50 at 100/s", "ms");
    private static final FigureTarget P99 = FigureTarget.of("p99 at 100/s", "ms").atMost(10);

    private static final int BALLOTS = 1_000_000;
    private static final int RATE = 100;
    private static final Duration LOAD_TIME = Duration.ofSeconds(8);
    // Ten digits joined six times give a million numbers in any SQL dialect.
    private static final String DIGITS =
            "(SELECT 0 d UNION ALL SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3 UNION ALL SELECT 4 UNION ALL"
                    + " SELECT 5 UNION ALL SELECT 6 UNION ALL SELECT 7 UNION ALL SELECT 8 UNION ALL SELECT 9)";
    private static final String FILL =
            """
            INSERT INTO ballot (proposal_id, voter_id, revision, choice, weight, ballot_hash, cast_at)
            SELECT ?, UNHEX(LPAD(HEX(n), 32, '0')), 1, CAST(1 + n %% 3 AS CHAR), 1, UNHEX(REPEAT('00', 32)), NOW(6)
            FROM (SELECT a.d + 10 * b.d + 100 * c.d + 1000 * e.d + 10000 * f.d + 100000 * g.d n
                FROM %1$s a, %1$s b, %1$s c, %1$s e, %1$s f, %1$s g) numbers\
            """
                    .formatted(DIGITS);
    private static final String COUNT =
            """
            INSERT INTO tally_counter (proposal_id, choice, shard, weight, ballots)
            SELECT proposal_id, choice, CONV(RIGHT(HEX(voter_id), 1), 16, 10) % 8, SUM(weight), COUNT(*)
            FROM ballot WHERE proposal_id = ?
            GROUP BY proposal_id, choice, CONV(RIGHT(HEX(voter_id), 1), 16, 10) % 8\
            """;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "tally-read",
                "The running tally of a vote with a million ballots, read from its counters.",
                "the same for a vote without ballots",
                "Open loop, 100/s, tally caches off; ballots and counters are written directly"
                        + " into the database.",
                P50,
                P99);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform =
                trial.start(settings ->
                        settings.withVariable(
                                        ServiceName.GATEWAY, "DAO_GATEWAY_CACHE_ENABLED", "false")
                                .withVariable(
                                        ServiceName.VOTING_SERVICE, "DAO_TALLY_CACHED", "0.001S"));
        List<UUID> proposals = trial.createSpace().openProposals(2);
        fill(platform, proposals.getFirst());
        PlannedRequest full = tally(proposals.getFirst());
        PlannedRequest empty = tally(proposals.getLast());
        String seen =
                platform.anonymous()
                        .get("/api/v1/proposals/" + proposals.getFirst() + "/tally")
                        .orFail()
                        .body();
        trial.figures().note("the full tally: " + seen);
        trial.warmUp(RATE, LOAD_TIME, _ -> full);
        trial.runRounds(_ -> {
            MeasuredLoad many = trial.load("a million", RATE, LOAD_TIME, _ -> full);
            MeasuredLoad none = trial.load("none", RATE, LOAD_TIME, _ -> empty);
            trial.figures().addLatency(P50, P99, many, none);
        });
    }

    private static PlannedRequest tally(UUID proposal) {
        return PlannedRequest.get("/api/v1/proposals/" + proposal + "/tally");
    }

    /** Inserts the ballots without replicating them; tallies are read from the primary. */
    private static void fill(TemporaryPlatform platform, UUID proposal) throws SQLException {
        System.out.printf("  writing %,d ballots%n", BALLOTS);
        try (Connection connection = connect(platform.backing().primary())) {
            Sql session = Sql.on(connection);
            session.execute("SET SESSION sql_log_bin = 0");
            session.update(FILL, proposal);
            session.update(COUNT, proposal);
        }
    }

    /** Connects as administrator, without a time limit for statements. */
    private static Connection connect(Database primary) throws SQLException {
        Connection connection = primary.connect(primary.admin(), Schema.VOTING.schemaName());
        connection.setNetworkTimeout(Runnable::run, 0);
        return connection;
    }
}
