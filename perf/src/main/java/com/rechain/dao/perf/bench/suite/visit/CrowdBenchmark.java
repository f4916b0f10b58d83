package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.capacity.VisitCost;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Measures 5,000 people with browsers: at normal load, at a vote's peak, and in overload. */
public final class CrowdBenchmark implements Benchmark {
    private static final Duration WARM_UP = Duration.ofMinutes(10).minus(VisitCost.PAUSE);
    private static final Duration RECOVERY = Duration.ofSeconds(10);
    private static final double MAX_MILLIS = 200;
    private static final double STEP = 1.15;

    private static final FigureTarget P95 =
            FigureTarget.of("5,000 people: p95 of the slowest step", "ms").atMost(MAX_MILLIS);
    private static final FigureTarget ERRORS =
            FigureTarget.of("5,000 people: errors", "").atMost(0);
    private static final FigureTarget BUSY =
            FigureTarget.of("5,000 people: machine busy", "%").atMost(70);
    private static final FigureTarget CPU = FigureTarget.of("5,000 people: CPU for a page", "ms");
    private static final FigureTarget STORED =
            FigureTarget.of("evening: ballots stored", "").atLeast(Visitors.PEOPLE);
    private static final FigureTarget EVENING_P95 =
            FigureTarget.of("evening: p95 of the slowest step", "ms").atMost(1_000);
    private static final FigureTarget REPEATED =
            FigureTarget.of("evening: requests refused and sent again", "");
    private static final FigureTarget BEST = FigureTarget.of("pages, at most", "/s");
    private static final FigureTarget SERVED =
            FigureTarget.of("twice that: pages served, of the most", "%").atLeast(80);
    private static final FigureTarget REFUSAL =
            FigureTarget.of("twice that: slowest refusal", "ms").atMost(1_000);
    private static final FigureTarget UNANSWERED =
            FigureTarget.of("twice that: errors that are no refusal", "").atMost(0);
    private static final FigureTarget REFUSED_PAGES =
            FigureTarget.of("twice that: pages refused", "%");
    private static final FigureTarget REFUSED_BALLOTS =
            FigureTarget.of("twice that: ballots refused", "%");
    private static final FigureTarget P95_AFTER =
            FigureTarget.of("10 s afterwards: p95 of the slowest step", "ms").atMost(MAX_MILLIS);
    private static final FigureTarget ERRORS_AFTER =
            FigureTarget.of("10 s afterwards: errors", "").atMost(0);

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "crowd",
                "The owner's targets. 5,000 signed-in people open a page every 30 s and vote on every fourth. Then all follow the mail about one vote within a minute. Then twice as many come as the machine bears.",
                "",
                "Open loop of pages with the requests in perf/visits, after ten minutes of warm-up. Refused requests are repeated only in the evening. CPU is without the compilers.",
                Stream.concat(
                                HeadlineTargets.ALL.stream(),
                                Stream.of(
                                        P95,
                                        ERRORS,
                                        BUSY,
                                        CPU,
                                        STORED,
                                        EVENING_P95,
                                        REPEATED,
                                        BEST,
                                        SERVED,
                                        REFUSAL,
                                        UNANSWERED,
                                        REFUSED_PAGES,
                                        REFUSED_BALLOTS,
                                        P95_AFTER,
                                        ERRORS_AFTER))
                        .toList());
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        FigureCollector figures = trial.figures();
        try (Crowd crowd = new Crowd(trial, trial.start(), VisitScript.today(trial.root()))) {
            HeadlineTargets owners = new HeadlineTargets(trial, crowd);
            crowd.warmUp(
                    Crowd.INITIAL_PEOPLE,
                    Visitors.PEOPLE,
                    Collections.min(List.of(WARM_UP, trial.warmUpLimit())));
            PageCosts costs = new PageCosts(crowd.platform());
            VisitRound last = crowd.visit("arriving", Visitors.PEOPLE, VisitCost.PAUSE);
            if (last.outcomes().errors().isEmpty()) {
                costs.of(last, Visitors.PEOPLE).write(trial.root().resolve(VisitCost.MEASURED));
                figures.note("for ./dao perf capacity --cost: " + VisitCost.MEASURED);
            }
            trial.runRounds(_ -> usual(crowd, figures));
            owners.measureUnderCrowd();

            VisitStatistics evening = crowd.runEveningPeak().outcomes();
            figures.add(STORED, evening.served(VisitStatistics.VOTE));
            figures.add(EVENING_P95, evening.highestP95());
            figures.add(REPEATED, evening.repetitions());

            overload(crowd, figures);
            owners.measureLimits();
        }
    }

    private static void usual(Crowd crowd, FigureCollector figures) {
        VisitRound round = crowd.visit("as usual", Visitors.PEOPLE, VisitCost.PAUSE);
        figures.add(P95, round.outcomes().highestP95());
        figures.add(ERRORS, round.outcomes().errorCount());
        figures.add(BUSY, round.percentBusy());
        figures.addCost(BUSY, round.load());
        figures.add(CPU, round.millisPerPage());
    }

    private static void overload(Crowd crowd, FigureCollector figures) {
        int capacity = findCapacity(crowd);
        figures.add(BEST, PageViews.rate(capacity));

        VisitStatistics twice = crowd.visit("twice that", 2 * capacity, Crowd.ROUND).outcomes();
        figures.add(
                SERVED,
                100 * twice.servedPages() / (PageViews.rate(capacity) * Crowd.ROUND.toSeconds()));
        figures.add(REFUSAL, twice.slowestRefusalMillis());
        figures.add(UNANSWERED, twice.otherErrors());
        figures.add(REFUSED_PAGES, 100 * twice.failedShare(PageViews.PAGES));
        figures.add(REFUSED_BALLOTS, 100 * twice.failedShare(List.of(VisitStatistics.VOTE)));

        int usual = Math.min(Visitors.PEOPLE, (int) (0.7 * capacity));
        VisitRound _ = crowd.visit("recovering", usual, RECOVERY);
        VisitStatistics after = crowd.visit("afterwards", usual, RECOVERY).outcomes();
        figures.add(P95_AFTER, after.highestP95());
        figures.add(ERRORS_AFTER, after.errorCount());
    }

    /** Searches for the most people who are served without errors and with p95 below 1 s. */
    private static int findCapacity(Crowd crowd) {
        int people = Visitors.PEOPLE;
        VisitRound _ = crowd.visit("arriving", people, RECOVERY);
        boolean rises = canServe(crowd, people);
        int next = people;
        do {
            people = next;
            next = (int) (rises ? people * STEP : people / STEP);
        } while (next > Crowd.INITIAL_PEOPLE && canServe(crowd, next) == rises);
        return rises ? people : next;
    }

    private static boolean canServe(Crowd crowd, int people) {
        VisitStatistics outcomes = crowd.visit("searching", people, RECOVERY).outcomes();
        return outcomes.errors().isEmpty() && outcomes.highestP95() < 1_000;
    }
}
