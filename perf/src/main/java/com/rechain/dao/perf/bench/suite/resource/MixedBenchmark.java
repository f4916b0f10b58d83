package com.rechain.dao.perf.bench.suite.resource;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.MixedRequests;
import com.rechain.dao.perf.load.LoadResult;
import java.time.Duration;
import java.util.Locale;

/**
 * Measures the platform while it gets lists, votes, sign-ins and new drafts at the same time, as in
 * a busy hour.
 */
public final class MixedBenchmark implements Benchmark {
    private static final FigureTarget BUSY = FigureTarget.of("machine busy at 1,000/s", "%");
    private static final FigureTarget ANSWERED = FigureTarget.of("answered at 5,000/s", "/s");
    private static final FigureTarget FAILED = FigureTarget.of("failed at 5,000/s", "requests");
    private static final FigureTarget P99 = FigureTarget.of("p99 at 5,000/s", "ms");

    private static final int NORMAL_RATE = 1_000;
    private static final int HIGH_RATE = 5_000;
    private static final int SIGN_INS = 20;
    private static final Duration LOAD_TIME = Duration.ofSeconds(10);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "mixed",
                "90 % lists, 8 % votes, 1 % sign-ins, 1 % new drafts.",
                "",
                "Open loop, 10 s each. Busy is the utilisation of both cores, including the load"
                        + " generator. At 5,000/s there are only 20 sign-ins a second: hashing"
                        + " alone would fill a core.",
                BUSY,
                ANSWERED,
                FAILED,
                P99);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        trial.start();
        MixedRequests requests = MixedRequests.of(trial.createSpace());
        trial.warmUp(NORMAL_RATE / 2.0, LOAD_TIME, requests.mostlyWrites());
        trial.warmUp(NORMAL_RATE, LOAD_TIME, requests.mix());
        trial.runRounds(_ -> {
            MeasuredLoad usual = trial.load("mix", NORMAL_RATE, LOAD_TIME, requests.mix());
            if (trial.figures().checkValid(BUSY, usual)) {
                trial.figures().add(BUSY, 100 * usual.busyShare());
                trial.figures().addCost(BUSY, usual);
                trial.figures().note("CPU µs/request at 1,000/s: " + usual.breakdown());
            }
            highLoad(trial, requests);
        });
    }

    private static void highLoad(BenchmarkRun trial, MixedRequests requests) {
        MeasuredLoad loaded =
                trial.load("mix", HIGH_RATE, LOAD_TIME, requests.mix(HIGH_RATE / SIGN_INS));
        LoadResult result = loaded.result();
        if (!result.wasSentAsPlanned()) {
            trial.figures()
                    .markMissing(
                            ANSWERED,
                            String.format(Locale.ROOT, "only %.0f/s were sent", result.sentRate()));
        }
        trial.figures().add(ANSWERED, result.goodput());
        trial.figures().add(FAILED, (double) result.failed());
        trial.figures().add(P99, result.percentileMillis(99));
        trial.figures().addCost(ANSWERED, loaded);
        trial.figures().note("CPU µs/request at 5,000/s: " + loaded.breakdown());
        if (result.failed() > 0) {
            trial.figures().note("answers at 5,000/s: " + result.statuses());
        }
    }
}
