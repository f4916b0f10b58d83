package com.rechain.dao.perf.bench.suite.resource;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.MixedRequests;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;

/** Measures how many database connections the services open when the platform is overloaded. */
public final class DbConnectionsBenchmark implements Benchmark {
    private static final FigureTarget MAX_CONNECTIONS =
            FigureTarget.of("most connections, both servers", "").atMost(24);

    private static final double NORMAL_RATE = 1_000;
    private static final double OVERLOAD_RATE = 8_000;
    private static final Duration LOAD_TIME = Duration.ofSeconds(10);

    /** The benchmark's own connection, which reads the status and is not counted. */
    private static final int OWN_CONNECTIONS = 1;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "db-connections",
                "Connections of all services to primary and replica under more load than the"
                        + " machine can handle.",
                "",
                "Max_used_connections of both servers since the round began, less the bench's own; the mix at"
                        + " 8,000/s for 10 s.",
                MAX_CONNECTIONS);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        MixedRequests requests = MixedRequests.of(trial.createSpace());
        trial.warmUp(NORMAL_RATE, LOAD_TIME, requests.mix());
        Sql primaryServer = Sql.on(platform.backing().primary());
        Sql replicaServer = Sql.on(platform.backing().replica());
        trial.runRounds(_ -> {
            primaryServer.execute("FLUSH STATUS");
            replicaServer.execute("FLUSH STATUS");
            MeasuredLoad loaded = trial.load("mix", OVERLOAD_RATE, LOAD_TIME, requests.mix(400));
            long primary = primaryServer.maxUsedConnections() - OWN_CONNECTIONS;
            long replica = replicaServer.maxUsedConnections() - OWN_CONNECTIONS;
            trial.figures().add(MAX_CONNECTIONS, (double) (primary + replica));
            trial.figures().note("primary %d, replica %d".formatted(primary, replica));
            trial.figures().note("answers: " + loaded.result().statuses());
        });
    }
}
