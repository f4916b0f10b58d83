package com.rechain.dao.perf.bench.suite.lifetime;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MixedRequests;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;
import java.util.Locale;

/** Measures the CPU time of the whole platform without requests. */
public final class IdleBenchmark implements Benchmark {
    private static final FigureTarget BUSY =
            FigureTarget.of("all processes", "% of a core").atMost(10);

    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration REST = Duration.ofSeconds(40);
    private static final Duration LOAD_TIME = Duration.ofSeconds(30);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "idle",
                "Processor time of gateway, services, both databases, Redis and Kafka without any request.",
                "",
                "30 s, after a minute of mixed requests and a pause of 40 s; 200 proposals are"
                        + " open.",
                BUSY);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        MixedRequests requests = MixedRequests.of(trial.createSpace());
        trial.warmUp(500, WARM_UP, requests.mostlyWrites());
        Thread.sleep(REST);
        trial.runRounds(_ -> {
            CpuTime before = CpuTime.of(platform.processes());
            long began = System.nanoTime();
            Thread.sleep(LOAD_TIME);
            CpuTime used = CpuTime.of(platform.processes()).since(before);
            double nanos = System.nanoTime() - began;
            double sum = used.nanos().values().stream().mapToLong(Long::longValue).sum();
            trial.figures().add(BUSY, 100 * sum / nanos);
            String parts = used.breakdown(nanos / 100);
            System.out.printf(Locale.ROOT, "    %.1f %% of a core: %s%n", 100 * sum / nanos, parts);
            trial.figures().note("% of a core: " + parts);
        });
    }
}
