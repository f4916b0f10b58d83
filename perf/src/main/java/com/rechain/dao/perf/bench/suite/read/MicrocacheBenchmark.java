package com.rechain.dao.perf.bench.suite.read;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.measure.PrometheusMetrics;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;

/**
 * Measures lists from the gateway's own cache, and compares them with nginx serving the same bytes
 * as a file.
 */
public final class MicrocacheBenchmark implements Benchmark {
    private static final FigureTarget HELD = FigureTarget.of("rate held", "/s").atLeast(15_000);
    private static final FigureTarget HITS =
            FigureTarget.of("answered by the gateway itself", "%").atLeast(99);

    private static final String REQUESTS = "dao_gateway_cache_requests_total";

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "microcache",
                "The list of a space's proposals from the gateway's own micro-cache.",
                "nginx with one worker, serving the same bytes as a file",
                "Open loop; one list of 20 proposals. A rate is held if nothing fails and p99"
                        + " stays within 100 ms for 4 s. Hits as counted by the gateway.",
                HELD,
                HITS);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        WarmedUpListRequest list = WarmedUpListRequest.prepare(trial);
        if (!platform.metrics(ServiceName.GATEWAY).has(REQUESTS)) {
            trial.figures().markMissing("this gateway has no micro-cache");
            return;
        }
        try (Nginx nginx = list.startNginx()) {
            MaxRateSearch gateway = list.search(3_000);
            MaxRateSearch peer = list.search(nginx, 6_000);
            trial.runRounds(_ -> {
                PrometheusMetrics before = platform.metrics(ServiceName.GATEWAY);
                double held = gateway.findHighestRate();
                PrometheusMetrics grown = platform.metrics(ServiceName.GATEWAY).since(before);
                trial.figures().add(HELD, held, peer.findHighestRate());
                trial.figures().add(HITS, 100 * hits(grown) / grown.sum(REQUESTS));
                gateway.addCost(HELD);
            });
        }
    }

    private static double hits(PrometheusMetrics metrics) {
        return metrics.sum(REQUESTS, "result=\"hit\"") + metrics.sum(REQUESTS, "result=\"stale\"");
    }
}
