package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.Target;
import com.rechain.dao.perf.bench.trial.Trial;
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

    private static final Target P95 =
            Target.of("5,000 people: p95 of the slowest step", "ms").atMost(MAX_MILLIS);
    private static final Target ERRORS = Target.of("5,000 people: errors", "").atMost(0);
    private static final Target BUSY = Target.of("5,000 people: machine busy", "%").atMost(70);
    private static final Target CPU = Target.of("5,000 people: CPU for a page", "ms");
    private static final Target STORED =
            Target.of("evening: ballots stored", "").atLeast(Visitors.PEOPLE);
    private static final Target EVENING_P95 =
            Target.of("evening: p95 of the slowest step", "ms").atMost(1_000);
    private static final Target REPEATED =
            Target.of("evening: requests refused and sent again", "");
    private static final Target BEST = Target.of("pages, at most", "/s");
    private static final Target SERVED =
            Target.of("twice that: pages served, of the most", "%").atLeast(80);
    private static final Target REFUSAL =
            Target.of("twice that: slowest refusal", "ms").atMost(1_000);
    private static final Target UNANSWERED =
            Target.of("twice that: errors that are no refusal", "").atMost(0);
    private static final Target REFUSED_PAGES = Target.of("twice that: pages refused", "%");
    private static final Target REFUSED_BALLOTS = Target.of("twice that: ballots refused", "%");
    private static final Target P95_AFTER =
            Target.of("10 s afterwards: p95 of the slowest step", "ms").atMost(MAX_MILLIS);
    private static final Target ERRORS_AFTER = Target.of("10 s afterwards: errors", "").atMost(0);

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "crowd",
                "The owner's targets. 5,000 signed-in people open a page every 30 s and vote on every fourth. Then all follow the mail about one vote within a minute. Then twice as many come as the machine bears.",
                "",
                "Open loop of pages with the requests in perf/visits, after ten minutes of warm-up. Refused requests are repeated only in the evening. CPU is without the compilers.",
                Stream.concat(
                                OwnersTargets.ALL.stream(),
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
    public void measure(Trial trial) throws Exception {
        FigureCollector figures = trial.figures();
        try (Crowd crowd = new Crowd(trial, trial.start(), VisitScript.today(trial.root()))) {
            OwnersTargets owners = new OwnersTargets(trial, crowd);
            crowd.warmUp(
                    Crowd.INITIAL_PEOPLE,
                    Visitors.PEOPLE,
                    Collections.min(List.of(WARM_UP, trial.warmUpLimit())));
            PageCosts costs = new PageCosts(crowd.platform());
            Round last = crowd.visit("arriving", Visitors.PEOPLE, VisitCost.PAUSE);
            if (last.outcomes().errors().isEmpty()) {
                costs.of(last, Visitors.PEOPLE).write(trial.root().resolve(VisitCost.MEASURED));
                figures.note("for ./dao perf capacity --cost: " + VisitCost.MEASURED);
            }
            trial.runRounds(_ -> usual(crowd, figures));
            owners.measureUnderCrowd();

            Outcomes evening = crowd.runEvening().outcomes();
            figures.add(STORED, evening.served(Outcomes.VOTE));
            figures.add(EVENING_P95, evening.highestP95());
            figures.add(REPEATED, evening.repetitions());

            overload(crowd, figures);
            owners.measureLimits();
        }
    }

    private static void usual(Crowd crowd, FigureCollector figures) {
        Round round = crowd.visit("as usual", Visitors.PEOPLE, VisitCost.PAUSE);
        figures.add(P95, round.outcomes().highestP95());
        figures.add(ERRORS, round.outcomes().errorCount());
        figures.add(BUSY, round.percentBusy());
        figures.addCost(BUSY, round.load());
        figures.add(CPU, round.millisPerPage());
    }

    private static void overload(Crowd crowd, FigureCollector figures) {
        int capacity = borne(crowd);
        figures.add(BEST, Visits.rate(capacity));

        Outcomes twice = crowd.visit("twice that", 2 * capacity, Crowd.ROUND).outcomes();
        figures.add(
                SERVED,
                100 * twice.servedPages() / (Visits.rate(capacity) * Crowd.ROUND.toSeconds()));
        figures.add(REFUSAL, twice.slowestRefusalMillis());
        figures.add(UNANSWERED, twice.otherErrors());
        figures.add(REFUSED_PAGES, 100 * twice.failedShare(Visits.PAGES));
        figures.add(REFUSED_BALLOTS, 100 * twice.failedShare(List.of(Outcomes.VOTE)));

        int usual = Math.min(Visitors.PEOPLE, (int) (0.7 * capacity));
        Round _ = crowd.visit("recovering", usual, RECOVERY);
        Outcomes after = crowd.visit("afterwards", usual, RECOVERY).outcomes();
        figures.add(P95_AFTER, after.highestP95());
        figures.add(ERRORS_AFTER, after.errorCount());
    }

    /** Searches for the most people who are served without errors and with p95 below 1 s. */
    private static int borne(Crowd crowd) {
        int people = Visitors.PEOPLE;
        Round _ = crowd.visit("arriving", people, RECOVERY);
        boolean rises = canServe(crowd, people);
        int next = people;
        do {
            people = next;
            next = (int) (rises ? people * STEP : people / STEP);
        } while (next > Crowd.INITIAL_PEOPLE && canServe(crowd, next) == rises);
        return rises ? people : next;
    }

    private static boolean canServe(Crowd crowd, int people) {
        Outcomes outcomes = crowd.visit("searching", people, RECOVERY).outcomes();
        return outcomes.errors().isEmpty() && outcomes.highestP95() < 1_000;
    }
}
