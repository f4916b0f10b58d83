package com.rechain.dao.perf.bench.suite.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.Memory;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** Measures the gateway with 10,000 open connections, half of which send requests. */
public final class ConnectionsBenchmark implements Benchmark {
    private static final FigureTarget LOST = FigureTarget.of("connections lost", "").atMost(0);
    private static final FigureTarget RESIDENT =
            FigureTarget.of("gateway's memory", "MiB").atMost(512);
    private static final FigureTarget MEMORY_PER_CONNECTION =
            FigureTarget.of("memory for a connection", "KiB").ratioAtMost(3);
    private static final FigureTarget P99 = FigureTarget.of("p99 at 1,000/s", "ms");

    private static final int ACTIVE = 5_000;
    private static final int IDLE = 5_000;
    private static final double RATE = 1_000;
    private static final Duration LOAD_TIME = Duration.ofSeconds(15);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "connections",
                "10,000 open connections to the gateway, 5,000 of which request a list every five"
                        + " seconds.",
                "nginx with one worker as a proxy for the same service, with as many connections",
                "Open loop at 1,000/s, connections in turn. Memory is the resident set of the"
                        + " process; memory for a connection is the growth since before the first"
                        + " one, divided by 10,000.",
                LOST,
                RESIDENT,
                MEMORY_PER_CONNECTION,
                P99);
    }

    private record Side(String name, URI target, long pid, long before) {
        static Side of(String name, URI target, long pid) throws IOException {
            return new Side(name, target, pid, Memory.resident(pid));
        }
    }

    private record Measured(int lost, long bytes, double kibPerConnection, MeasuredLoad loaded) {}

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        LoadTestSpace space = trial.createSpace();
        space.openProposals(WarmedUpListRequest.PROPOSALS);
        PlannedRequest list = PlannedRequest.get(space.proposalsPath());
        trial.warmUp(RATE, LOAD_TIME, _ -> list);
        try (Nginx nginx =
                Nginx.startProxy(
                        platform.folder("nginx"),
                        "[]".getBytes(UTF_8),
                        platform.service(ServiceName.PROPOSAL_SERVICE))) {
            trial.load("warm-up, nginx", nginx.address(), RATE, LOAD_TIME, _ -> list);
            Side ours =
                    Side.of(
                            "gateway",
                            platform.gateway(),
                            platform.pids(ServiceName.GATEWAY).getFirst());
            Side theirs = Side.of("nginx", nginx.address(), nginx.workerPid());
            trial.runRounds(_ ->
                    recordFigures(
                            trial,
                            measureSide(trial, ours, list),
                            measureSide(trial, theirs, list)));
        }
    }

    private static void recordFigures(
            BenchmarkRun trial, Measured ourResult, Measured theirResult) {
        trial.figures().add(LOST, ourResult.lost() + (double) ourResult.loaded().result().failed());
        trial.figures().add(RESIDENT, ourResult.bytes() / (double) (1 << 20));
        trial.figures()
                .add(MEMORY_PER_CONNECTION, ourResult, theirResult, Measured::kibPerConnection);
        if (trial.figures().checkValid(P99, ourResult.loaded())) {
            trial.figures().add(P99, ourResult.loaded().percentileMillis(99));
            trial.figures().addCost(P99, ourResult.loaded());
        }
    }

    private static Measured measureSide(BenchmarkRun trial, Side side, PlannedRequest list)
            throws IOException {
        try (OpenLoop active = new OpenLoop(side.target());
                OpenLoop idle = new OpenLoop(side.target())) {
            active.connect(ACTIVE);
            idle.connect(IDLE);
            MeasuredLoad loaded =
                    trial.load(side.name() + ", 10,000 open", active, RATE, LOAD_TIME, _ -> list);
            long bytes = Memory.resident(side.pid());
            double kibPerConnection = (bytes - side.before()) / 1024.0 / (ACTIVE + IDLE);
            return new Measured(active.lost() + idle.lost(), bytes, kibPerConnection, loaded);
        }
    }
}
