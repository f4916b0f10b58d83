package com.rechain.dao.perf.bench.suite.session;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.MixedRequests;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.load.ResponseStatistics;
import com.rechain.dao.perf.peer.PasswordHashBaseline;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;

/**
 * Compares sign-ins with bare password hashing, and measures how much a flood of sign-ins slows
 * down other requests.
 */
public final class LoginBenchmark implements Benchmark {
    private static final FigureTarget P50 = FigureTarget.of("p50 at 10/s", "ms").ratioAtMost(1.3);
    private static final FigureTarget P99 = FigureTarget.of("p99 at 10/s", "ms").atMost(90);
    private static final FigureTarget THROUGHPUT =
            FigureTarget.of("sign-ins during a flood", "/s").ratioAtLeast(0.85);
    private static final FigureTarget REFUSAL_P99 =
            FigureTarget.of("p99 of 429 during a flood", "ms").atMost(20);
    private static final FigureTarget LISTS_P99 =
            FigureTarget.of("p99 of lists during a flood", "ms").ratioAtMost(2);

    private static final int MEMBERS = 100;
    private static final int CALM_RATE = 10;
    private static final Duration CALM = Duration.ofSeconds(10);
    private static final Duration FLOOD = Duration.ofSeconds(8);
    private static final Duration HASHING = Duration.ofSeconds(4);
    private static final int FLOOD_RATE = 400;
    private static final int LOGINS_OF_FIVE = 1;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "login",
                "Sign-ins through the gateway.",
                "Argon2id (19 MiB, 2 passes, 1 lane) by the same library on one thread of the"
                        + " benchmark, because user-service has one permit on two cores; for lists,"
                        + " the same lists without sign-ins",
                "Open loop at 10/s, and bare hashes at 10/s, because an idle processor is slow at"
                        + " first; then a flood of 80 sign-ins and 320 lists a second, compared"
                        + " with 320 lists alone.",
                P50,
                P99,
                THROUGHPUT,
                REFUSAL_P99,
                LISTS_P99);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        trial.start();
        LoadTestSpace space = trial.createSpace();
        LongFunction<PlannedRequest> logins = logins(space.registerMembers(MEMBERS));
        space.openProposals(20);
        PlannedRequest list = PlannedRequest.get(space.proposalsPath()).ofKind("list");
        PasswordHashBaseline raw = new PasswordHashBaseline();
        trial.warmUp(500, CALM, _ -> list);
        trial.warmUp(25, CALM, logins);
        trial.runRounds(_ -> {
            Histogram hashes = raw.measure(HASHING);
            Histogram paced = raw.measure(CALM, Duration.ofSeconds(1).dividedBy(CALM_RATE));
            System.out.printf(
                    "    bare hash %.1f ms at %d/s; %.1f ms at %.1f/s without pauses%n",
                    millis(paced, 50),
                    CALM_RATE,
                    millis(hashes, 50),
                    hashes.getTotalCount() / (double) HASHING.toSeconds());
            measureCalm(trial, logins, paced);
            measureFlood(trial, logins, list, hashes);
        });
    }

    private static void measureCalm(
            BenchmarkRun trial, LongFunction<PlannedRequest> logins, Histogram hashes) {
        MeasuredLoad loaded = trial.load("logins", CALM_RATE, CALM, logins);
        if (trial.figures().checkValid(P50, loaded) && trial.figures().checkValid(P99, loaded)) {
            trial.figures().add(P50, loaded.percentileMillis(50), millis(hashes, 50));
            trial.figures().add(P99, loaded.percentileMillis(99));
            trial.figures().addCost(P50, loaded);
        }
    }

    private static void measureFlood(
            BenchmarkRun trial,
            LongFunction<PlannedRequest> logins,
            PlannedRequest list,
            Histogram hashes) {
        int lists = FLOOD_RATE * (5 - LOGINS_OF_FIVE) / 5;
        MeasuredLoad quiet = trial.load("lists alone", lists, FLOOD, _ -> list);
        MeasuredLoad flooded =
                trial.load(
                        "lists and many logins",
                        FLOOD_RATE,
                        FLOOD,
                        n -> n % 5 < LOGINS_OF_FIVE ? logins.apply(n / 5) : list);
        FigureCollector figures = trial.figures();
        ResponseStatistics login = flooded.result().kind("login");
        checkStatuses(figures, login);
        long done = login.statuses().getOrDefault(200, 0L);
        // Include the time to drain the queue, because the bare hashes have no such queue.
        double seconds = flooded.result().totalDuration().toNanos() / 1e9;
        figures.add(
                THROUGHPUT, done / seconds, hashes.getTotalCount() / (double) HASHING.toSeconds());
        figures.add(REFUSAL_P99, millis(login.latency(429), 99));
        figures.note("sign-ins during a flood by status: " + login.statuses());
        if (trial.figures().checkValid(LISTS_P99, quiet)) {
            figures.add(
                    LISTS_P99,
                    flooded.result().kind("list").percentileMillis(99),
                    quiet.percentileMillis(99));
        }
    }

    private static void checkStatuses(FigureCollector figures, ResponseStatistics login) {
        Map<Integer, Long> statuses = login.statuses();
        if (!Set.of(200, 429).containsAll(statuses.keySet())) {
            figures.markMissing(THROUGHPUT, "sign-ins got the statuses " + statuses);
        }
        if (!statuses.containsKey(429)) {
            figures.markMissing(REFUSAL_P99, "no sign-in was refused");
        }
    }

    private static LongFunction<PlannedRequest> logins(List<SignedIn> members) {
        List<PlannedRequest> each = members.stream().map(MixedRequests::login).toList();
        return n -> each.get((int) (n % each.size()));
    }

    private static double millis(Histogram micros, double percent) {
        return micros.getValueAtPercentile(percent) / 1e3;
    }
}
