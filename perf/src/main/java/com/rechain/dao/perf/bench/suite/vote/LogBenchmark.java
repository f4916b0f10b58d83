package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.Target;
import com.rechain.dao.perf.bench.trial.Trial;
import com.rechain.dao.perf.platform.Space;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/** Measures what the public log costs, in turns with the last commit without it. */
public final class LogBenchmark implements Benchmark {

    private static final String COMMIT = "331e93c4";

    /** The variable that names a built checkout of that commit. */
    private static final String CHECKOUT = "DAO_PERF_WITHOUT_LOG";

    private static final Target HELD = Target.of("rate held", "/s").ratioAtLeast(0.9);
    private static final Target CPU = Target.of("CPU for a vote at 600/s", "µs");
    private static final int RATE = 600;
    private static final double MAX_MILLIS = 250;
    private static final Duration LOAD_TIME = Duration.ofSeconds(8);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "log",
                "Votes with signed receipts and the public log.",
                "the commit " + COMMIT + ", without them",
                "Two platforms without AOT caches, loaded in turns by 100 members on 100 proposals."
                        + " A rate is held if nothing fails and p99 stays within 250 ms for 4 s.",
                HELD,
                CPU);
    }

    @Override
    public void measure(Trial trial) throws Exception {
        String folder = System.getenv(CHECKOUT);
        if (folder == null) {
            trial.figures()
                    .missing(
                            "%s names no checkout of %s that is built".formatted(CHECKOUT, COMMIT));
            return;
        }
        try (Trial other =
                new Trial(trial.root(), declaration(), 0, trial.warmUpLimit(), _ -> () -> {})) {
            Side with = Side.warm(trial, trial.root(), "with");
            Side without = Side.warm(other, Path.of(folder).toAbsolutePath(), "without");
            trial.rounds(_ -> {
                MeasuredLoad ours = with.steady();
                double held = with.climb().highestHeld();
                // Each climbs after its own load, so that neither pays for the other's backlog.
                MeasuredLoad theirs = without.steady();
                trial.figures().compare(CPU, ours, theirs, MeasuredLoad::cpuMicros);
                trial.figures().add(HELD, held, without.climb().highestHeld());
            });
        }
    }

    /** One of the two platforms. */
    private record Side(Trial trial, String name, BallotRequests ballots, MaxRateSearch climb) {
        static Side warm(Trial trial, Path checkout, String name) {
            TemporaryPlatform platform = trial.startUntrained(checkout);
            Space space = Space.create(platform.anonymous().withAttempts(10), "bench", "Bench");
            BallotRequests ballots =
                    new BallotRequests(space.members(100), space.openProposals(100));
            URI gateway = platform.gateway();
            trial.load("warm-up", RATE / 3.0, LOAD_TIME, ballots::next);
            trial.warmUp(RATE, LOAD_TIME, ballots::next);
            return new Side(
                    trial,
                    name,
                    ballots,
                    new MaxRateSearch(trial, name, gateway, RATE, MAX_MILLIS, ballots::next));
        }

        MeasuredLoad steady() {
            return trial.load(name, RATE, LOAD_TIME, ballots::next);
        }
    }
}
