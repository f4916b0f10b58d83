package com.rechain.dao.perf.bench.suite.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Measures the gateway's health page, and compares it with nginx as a proxy for an nginx that
 * serves a file.
 */
public final class HealthBenchmark implements Benchmark {
    private static final FigureTarget P50 = FigureTarget.of("p50 at 2,000/s", "ms").atMost(0.3);
    private static final FigureTarget P99 =
            FigureTarget.of("p99 at 2,000/s", "ms").atMost(3).ratioAtMost(3);

    private static final double RATE = 2_000;
    private static final Duration LOAD_TIME = Duration.ofSeconds(6);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "health",
                "The health page of the gateway.",
                "nginx as a proxy for an nginx that serves as many bytes, at the same rate",
                "Open loop, 2,000/s.",
                P50,
                P99);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        byte[] page = platform.anonymous().get("/health").orFail().body().getBytes(UTF_8);
        Path folder = platform.folder("nginx");
        try (Nginx origin = Nginx.startOrigin(folder.resolve("origin"), page);
                Nginx proxy =
                        Nginx.startProxy(folder.resolve("proxy"), new byte[0], origin.address())) {
            PlannedRequest health = PlannedRequest.get("/health");
            trial.warmUp(RATE, LOAD_TIME, _ -> health);
            trial.load("warm-up, nginx", proxy.address(), RATE, LOAD_TIME, _ -> health);
            trial.runRounds(_ -> {
                MeasuredLoad ours = trial.load("health", RATE, LOAD_TIME, _ -> health);
                PlannedRequest file = PlannedRequest.get("/");
                MeasuredLoad theirs =
                        trial.load("nginx", proxy.address(), RATE, LOAD_TIME, _ -> file);
                trial.figures().addLatency(P50, P99, ours, theirs);
            });
        }
    }
}
