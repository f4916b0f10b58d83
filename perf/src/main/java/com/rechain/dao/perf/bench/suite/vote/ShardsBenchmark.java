package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.services.ServiceName;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;

/**
 * Measures votes when Vitess splits the database of voting-service into shards. It needs a running
 * vtgate, which is Vitess' proxy. Run it once with one shard and once with two, and compare the
 * results with {@code --compare}.
 */
public final class ShardsBenchmark implements Benchmark {
    /** {@code host:port/keyspace} of a vtgate that accepts {@code root} without a password. */
    private static final String VARIABLE = "DAO_BENCH_VTGATE";

    private static final FigureTarget P50 = FigureTarget.of("p50 at 500/s", "ms");
    private static final FigureTarget P99 = FigureTarget.of("p99 at 500/s", "ms");
    private static final FigureTarget HELD = FigureTarget.of("rate held", "/s");

    private static final int MEMBERS = 200;
    private static final int PROPOSALS = 200;
    private static final List<Integer> WARM_UP_RATES = List.of(200, 400, 600, 800);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "shards",
                "Votes through the gateway with the ballots behind the vtgate that %s names."
                        .formatted(VARIABLE),
                "the same row with another number of shards, by --compare",
                "Like the row votes. The vtgate's account is root without a password. All of"
                        + " Vitess runs on the same processors, but its CPU time is not part of the"
                        + " cost of a vote.",
                P50,
                P99,
                HELD);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        String vtgate = System.getenv(VARIABLE);
        if (vtgate == null) {
            trial.figures()
                    .markMissing(
                            "%s is not set to a vtgate such as 127.0.0.1:33577/voting"
                                    .formatted(VARIABLE));
            return;
        }
        trial.figures().note("%d shards".formatted(shards(vtgate)));
        trial.start(settings -> withVtgate(vtgate, settings));
        WarmedUpBallots votes =
                WarmedUpBallots.prepare(trial, MEMBERS, PROPOSALS, 500, WARM_UP_RATES);
        trial.runRounds(_ -> {
            trial.figures().addLatency(P50, P99, votes.runSteadyLoad(), null);
            trial.figures().add(HELD, votes.search().findHighestRate());
            votes.search().addCost(HELD);
        });
    }

    private static FleetSettings withVtgate(String vtgate, FleetSettings settings) {
        FleetSettings changed = settings;
        for (Map.Entry<String, String> variable : variables(vtgate).entrySet()) {
            changed =
                    changed.withVariable(
                            ServiceName.VOTING_SERVICE, variable.getKey(), variable.getValue());
        }
        return changed;
    }

    private static Map<String, String> variables(String vtgate) {
        return Map.of(
                "DAO_DB_PRIMARY_URL", url(vtgate),
                "DAO_DB_USERNAME", "root",
                "DAO_DB_PASSWORD", "",
                "DAO_DB_REPLICA_URL", url(vtgate + "@replica"),
                "DAO_DB_REPLICA_USERNAME", "root",
                "DAO_DB_REPLICA_PASSWORD", "",
                "DAO_DB_OWNER_USERNAME", "root",
                "DAO_DB_OWNER_PASSWORD", "none",
                // Relay the events of both shards.
                "DAO_OUTBOX_RELAYS", "2",
                // A transaction across shards must fail.
                "QUARKUS_DATASOURCE_JDBC_NEW_CONNECTION_SQL",
                        "SET SESSION innodb_lock_wait_timeout = 2, transaction_mode = 'single'");
    }

    private static String url(String vtgate) {
        return "jdbc:mysql://%s?sslMode=DISABLED&allowPublicKeyRetrieval=true".formatted(vtgate);
    }

    private static long shards(String vtgate) {
        String keyspace = vtgate.substring(vtgate.indexOf('/') + 1);
        Sql sql = Sql.opening(() -> DriverManager.getConnection(url(vtgate), "root", ""));
        return sql.queryStrings("SHOW VITESS_SHARDS").stream()
                .filter(shard -> shard.startsWith(keyspace + "/"))
                .count();
    }
}
