package com.rechain.dao.perf.bench.suite.resource;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MixedRequests;
import com.rechain.dao.perf.measure.Memory;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures the memory of the whole platform under load. */
public final class MemoryBenchmark implements Benchmark {
    private static final FigureTarget SUM = FigureTarget.of("all processes", "GiB").atMost(3.5);

    private static final Duration LOAD_TIME = Duration.ofSeconds(15);
    private static final double GIBIBYTE = 1 << 30;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "memory",
                "Memory of gateway, services, both databases, Redis and Kafka under the mix at 1,000/s.",
                "",
                "Sum of the proportional set sizes of all processes after 15 s of load; it grows"
                        + " from round to round until it levels off.",
                SUM);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        MixedRequests requests = MixedRequests.of(trial.createSpace());
        trial.warmUp(1_000, LOAD_TIME, requests.mix());
        trial.runRounds(number -> {
            trial.load("mix", 1_000, LOAD_TIME, requests.mix());
            trial.figures().add(SUM, sum(trial, platform, number));
        });
    }

    private static double sum(BenchmarkRun trial, TemporaryPlatform platform, int round)
            throws IOException {
        long sum = 0;
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, Long> process : platform.processes().entrySet()) {
            long bytes = Memory.proportional(process.getValue());
            parts.add(process.getKey() + " " + (bytes >> 20));
            sum += bytes;
        }
        trial.figures().note("MiB in round " + round + ": " + String.join(", ", parts));
        return sum / GIBIBYTE;
    }
}
