package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;

/** Simulates people who browse the platform. Connections stay open between loads. */
final class Crowd implements AutoCloseable {
    static final Duration ROUND = Duration.ofSeconds(20);
    static final int INITIAL_PEOPLE = 300;

    private static final Duration EVENING = Duration.ofMinutes(1);

    /** How long to wait for responses and retries after the evening load ends. */
    private static final Duration DRAIN_TIME = Duration.ofMinutes(1);

    /** How long a stream stays open. A quarter of pages open one, so 20 % of people have one. */
    private static final Duration STREAM_LIFETIME = Duration.ofSeconds(24);

    private static final Duration WARM_UP_STEP = Duration.ofSeconds(10);
    private static final double TARGET_UTILIZATION = 0.9;
    private static final double GROWTH = 1.25;
    private static final double OVERLOADED_MILLIS = 2_000;

    private final BenchmarkRun trial;
    private final TemporaryPlatform platform;
    private final Visitors visitors;
    private VisitScript script;
    private OpenLoop generator;
    private int connected;
    private long opened;

    /** Seeds {@code platform}, which must be the platform of {@code trial}. */
    Crowd(BenchmarkRun trial, TemporaryPlatform platform, VisitScript script)
            throws SQLException, InterruptedException {
        this.trial = trial;
        this.platform = platform;
        this.script = script;
        visitors = Visitors.seed(platform.databases());
        visitors.openVoteAndAwaitNotice(platform.anonymous());
        generator = generator();
    }

    TemporaryPlatform platform() {
        return platform;
    }

    void useScript(VisitScript other) {
        script = other;
    }

    /** The first {@code count} people, signed in. */
    List<BrowsingMember> people(int count) {
        return visitors.signedIn(platform.anonymous(), Math.min(count, Visitors.PEOPLE));
    }

    /**
     * Ramps the number of people up to {@code max} while the machine keeps up. Returns an estimate
     * of how many people it can serve.
     */
    int warmUp(int first, int max, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        int people = Math.min(first, max);
        double capacity;
        do {
            VisitRound round = visit("warm-up", people, WARM_UP_STEP);
            // Discount half of the JIT compilers' CPU time, because they yield to requests.
            capacity =
                    people
                            * TARGET_UTILIZATION
                            / (round.load().busyShare() * (1 - round.load().compilerShare() / 2));
            double next =
                    round.outcomes().highestP95() > OVERLOADED_MILLIS
                            ? people * 0.7
                            : Math.min(capacity, people * GROWTH);
            people = Math.clamp((int) next, Math.min(INITIAL_PEOPLE, max), max);
        } while (end - System.nanoTime() > WARM_UP_STEP.toNanos());
        return (int) capacity;
    }

    /** Runs the load of {@code count} people. If fewer exist, each opens pages more often. */
    VisitRound visit(String what, int count, Duration time) {
        return visit(what, count, time, _ -> List.of());
    }

    /** Runs the load, and sends the requests of {@code beside} along with the n-th page. */
    VisitRound visit(
            String what, int count, Duration time, LongFunction<List<PlannedRequest>> beside) {
        List<BrowsingMember> people = people(count);
        if (people.size() > connected) {
            generator.connect(people.size() - connected);
            connected = people.size();
        }
        VisitStatistics outcomes = new VisitStatistics();
        PageViews visits = new PageViews(people, script, generator, outcomes);
        return round(
                "%s, %d people".formatted(what, count),
                PageViews.rate(count),
                time,
                outcomes,
                n -> {
                    beside.apply(n).forEach(generator::sendExtra);
                    return visits.page(opened++);
                });
    }

    /** Runs a one-minute peak: all people open a new vote from its mail, on new connections. */
    VisitRound runEveningPeak() {
        disconnectAll();
        List<BrowsingMember> people = people(Visitors.PEOPLE);
        UUID vote = visitors.openVoteAndAwaitNotice(platform.anonymous());
        VisitStatistics outcomes = new VisitStatistics();
        PageViews visits = new PageViews(people, script, generator, outcomes);
        visits.repeatRefusals();
        generator.awaitResponsesFor(DRAIN_TIME);
        VisitRound round =
                round(
                        "evening",
                        (double) people.size() / EVENING.toSeconds(),
                        EVENING,
                        outcomes,
                        n -> {
                            generator.connectOne();
                            return visits.fromMail(n, visitors.everyone(), vote);
                        });
        disconnectAll();
        return round;
    }

    void disconnectAll() {
        generator.close();
        generator = generator();
        connected = 0;
    }

    @Override
    public void close() {
        generator.close();
    }

    private OpenLoop generator() {
        OpenLoop loop = new OpenLoop(platform.gateway());
        loop.allowLateSends();
        loop.neverQueue();
        loop.watchStreamsFor(STREAM_LIFETIME);
        return loop;
    }

    private VisitRound round(
            String what,
            double rate,
            Duration time,
            VisitStatistics outcomes,
            LongFunction<PlannedRequest> plan) {
        CpuTime before = CpuTime.withoutCompilers(platform.processes());
        MeasuredLoad load = trial.load(what, generator, rate, time, plan);
        VisitRound round =
                new VisitRound(
                        load,
                        outcomes,
                        CpuTime.withoutCompilers(platform.processes()).since(before));
        round.print();
        return round;
    }
}
