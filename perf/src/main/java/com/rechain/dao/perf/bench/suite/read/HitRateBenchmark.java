package com.rechain.dao.perf.bench.suite.read;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.PrometheusMetrics;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;

/** Measures the share of reads that caches answer while some proposals change. */
public final class HitRateBenchmark implements Benchmark {
    // Figure.RISING contains this name; change both together.
    private static final FigureTarget HITS = FigureTarget.of("reads that met a cache", "%");
    private static final FigureTarget LOADS =
            FigureTarget.of("loads of a proposal for a change", "").atMost(1);
    private static final FigureTarget STALE =
            FigureTarget.of("p99 of a change to be seen", "ms").atMost(1_000);

    private static final int KEPT_PROPOSALS = 200;
    private static final int RATE = 1_000;
    private static final int REQUESTS_PER_CHANGE = 100;
    private static final int REQUESTS_PER_LIST = 10;
    private static final Duration LOAD_TIME = Duration.ofSeconds(10);
    private static final String COUNT = "dao_cache_load_seconds_count";

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "hit-rate",
                "Reads of some hundred proposals by Zipf's law and of their list; one request in"
                        + " a hundred is a moderator who cancels a proposal.",
                "",
                "Open loop at 1,000/s. A read that proposal-service loads from a database is a"
                        + " miss, whichever cache answers the others. A change is visible when a"
                        + " reader without a token gets it. Entries live for an hour, so every load"
                        + " is caused by a change.",
                HITS,
                LOADS,
                STALE);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform =
                trial.startWith(ServiceName.PROPOSAL_SERVICE, "DAO_PROPOSAL_CACHE_TTL", "PT1H");
        LoadTestSpace space = trial.createSpace();
        int changes = (int) (RATE * LOAD_TIME.toSeconds() / REQUESTS_PER_CHANGE);
        int proposals = KEPT_PROPOSALS + changes * trial.roundCount();
        List<UUID> live = new ArrayList<>(space.openProposals(proposals));
        PlannedRequest list = PlannedRequest.get(space.proposalsPath()).ofKind("list");
        List<PlannedRequest> pages =
                live.stream().map(id -> PlannedRequest.get("/api/v1/proposals/" + id)).toList();
        Zipf zipf = new Zipf(proposals, 11);
        trial.warmUp(
                RATE,
                LOAD_TIME,
                n -> n % REQUESTS_PER_LIST == 1 ? list : pages.get((int) (n % proposals)));
        trial.runRounds(_ ->
                round(
                        trial,
                        new CancellationDelays(platform, space, live),
                        n -> n % REQUESTS_PER_LIST == 1 ? list : pages.get(zipf.next())));
    }

    private static void round(
            BenchmarkRun trial, CancellationDelays changes, LongFunction<PlannedRequest> reads)
            throws Exception {
        PrometheusMetrics before = trial.platform().metrics(ServiceName.PROPOSAL_SERVICE);
        try (changes) {
            MeasuredLoad loaded =
                    trial.load(
                            "reads",
                            RATE,
                            LOAD_TIME,
                            n -> {
                                if (n % REQUESTS_PER_CHANGE == 0) {
                                    changes.cancelNext();
                                }
                                return reads.apply(n);
                            });
            changes.await();
            recordFigures(
                    trial,
                    loaded,
                    changes,
                    trial.platform().metrics(ServiceName.PROPOSAL_SERVICE).since(before));
        }
    }

    private static void recordFigures(
            BenchmarkRun trial,
            MeasuredLoad loaded,
            CancellationDelays changes,
            PrometheusMetrics grown) {
        double reads = loaded.result().sent() + (double) changes.pollCount();
        double pages = loads(grown, "proposals");
        double lists = loads(grown, "proposal-lists");
        if (trial.figures().checkValid(HITS, loaded)) {
            trial.figures().add(HITS, 100 * (1 - (pages + lists) / reads));
            trial.figures().addCost(HITS, loaded);
        }
        trial.figures().add(LOADS, pages / changes.count());
        trial.figures().add(STALE, changes.staleMillis(99));
        trial.figures()
                .note(
                        "a round: %.0f reads, %d changes, %.0f loads of pages, %.0f of lists"
                                .formatted(reads, changes.count(), pages, lists));
    }

    private static double loads(PrometheusMetrics metrics, String cache) {
        return metrics.sum(COUNT, "cache=\"" + cache + "\"");
    }
}
