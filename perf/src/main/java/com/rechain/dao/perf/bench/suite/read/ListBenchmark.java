package com.rechain.dao.perf.bench.suite.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.peer.MissingToolException;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Measures lists of proposals through the gateway, and compares them with nginx serving the same
 * bytes as a file.
 */
public final class ListBenchmark implements Benchmark {
    private static final FigureTarget P50 = FigureTarget.of("p50 at 1,000/s", "ms");
    private static final FigureTarget P99 = FigureTarget.of("p99 at 1,000/s", "ms");
    private static final FigureTarget HELD = FigureTarget.of("rate held", "/s").ratioAtLeast(0.35);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "list",
                "The list of a space's proposals from proposal-service's cache, through a gateway"
                        + " without its own cache.",
                "nginx with one worker, serving the same bytes as a file",
                "Open loop; one list of 20 proposals. A rate is held if nothing fails and p99"
                        + " stays within 100 ms for 4 s.",
                P50,
                P99,
                HELD);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        trial.startWith(ServiceName.GATEWAY, "DAO_GATEWAY_CACHE_ENABLED", "false");
        WarmedUpListRequest list = WarmedUpListRequest.prepare(trial);
        trial.figures().note("the list has " + list.body().getBytes(UTF_8).length + " bytes");
        try (Nginx nginx = peer(trial, list)) {
            MaxRateSearch gateway = list.search(2_000);
            MaxRateSearch peer = nginx == null ? null : list.search(nginx, 2_000);
            trial.runRounds(_ -> {
                MeasuredLoad steady =
                        trial.load(
                                "list", 1_000, WarmedUpListRequest.LOAD_TIME, _ -> list.request());
                trial.figures().addLatency(P50, P99, steady, null);
                trial.figures().add(HELD, gateway, peer, MaxRateSearch::findHighestRate);
                gateway.addCost(HELD);
            });
        }
    }

    private static @Nullable Nginx peer(BenchmarkRun trial, WarmedUpListRequest list)
            throws IOException, InterruptedException {
        try {
            return list.startNginx();
        } catch (MissingToolException e) {
            trial.figures().markMissing(HELD, "no ratio: " + e.reason());
            return null;
        }
    }
}
