package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.RouteCosts.Cost;
import com.rechain.dao.perf.bench.suite.visit.VisitedPlatform.Round;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.Target;
import com.rechain.dao.perf.bench.trial.Trial;
import com.rechain.dao.perf.capacity.VisitCost;
import com.rechain.dao.perf.peer.ReleasedBuild;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures what 5,000 people with a browser cost, next to the last release. */
public final class VisitsBenchmark implements Benchmark {
    // Figure.RISING names this figure.
    private static final Target CROWD = Target.of("people in the comparison", "");
    private static final Target CPU = Target.of("CPU for a page", "ms").ratioAtMost(0.35);
    private static final Target BUSY = Target.of("machine busy", "%");
    private static final Map<String, Target> P95 = new LinkedHashMap<>();
    private static final Map<String, Target> WRITES = new LinkedHashMap<>();
    private static final Target LISTS = Target.of("lists of a private space", "/s").ratioAtLeast(3);
    private static final Goals TRIPLED = new Goals("three times the people");
    private static final Goals EVERYONE = new Goals("5,000 people");
    private static final Goals EVENING = new Goals("evening");

    static {
        WRITES.put(
                RouteCosts.PUBLISHING,
                Target.of("CPU for writing and publishing", "ms").ratioAtMost(0.25));
        WRITES.put(
                "POST /api/v1/proposals/{proposal}/comments",
                Target.of("CPU for a comment", "ms").ratioAtMost(0.4));
        WRITES.put(
                "POST " + BrowserRequests.REFRESH,
                Target.of("CPU for a refresh", "ms").ratioAtMost(0.4));
        Stream.concat(Visits.PAGES.stream(), Stream.of("vote"))
                .forEach(step -> P95.put(step, Target.of("p95: " + step, "ms")));
    }

    /** The goals for a load of all people. */
    private record Goals(Target p95, Target errors, Target busy) {
        Goals(String load) {
            this(
                    Target.of(load + ": p95 of the slowest page", "ms").atMost(200),
                    Target.of(load + ": errors", "").atMost(0),
                    Target.of(load + ": machine busy", "%").atMost(70));
        }

        List<Target> targets() {
            return List.of(p95, errors, busy);
        }

        void add(FigureCollector figures, Round round) {
            figures.add(p95, Collections.max(round.p95().values()));
            figures.add(errors, round.errors().values().stream().mapToInt(Integer::intValue).sum());
            figures.add(busy, 100 * round.load().busy());
            figures.cost(busy, round.load());
        }
    }

    /** The measurements of one build. */
    private record Measured(
            int crowd, List<Round> rounds, Map<String, Cost> routes, List<Double> lists) {
        static Measured of(VisitedPlatform platform, int crowd) throws Exception {
            return new Measured(crowd, platform.rounds(crowd), platform.routes(), platform.lists());
        }

        double millis(String route) {
            return Objects.requireNonNull(routes.get(route)).all() / 1e3;
        }
    }

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "visits",
                "5,000 signed-in people open a page every 30 s and vote on every fourth. Then all follow the mail about one vote within a minute.",
                "the release " + ReleasedBuild.COMMIT,
                "Open loop of pages with the requests in perf/visits, on one platform after the other. They are compared with as many people as the release bears. CPU is without the compilers; that of a route is also without what the platform uses anyway.",
                Stream.of(
                                List.of(CROWD, CPU, BUSY),
                                P95.values(),
                                WRITES.values(),
                                List.of(LISTS),
                                TRIPLED.targets(),
                                EVERYONE.targets(),
                                EVENING.targets())
                        .flatMap(Collection::stream)
                        .toList());
    }

    @Override
    public void measure(Trial trial) throws Exception {
        Measured released = released(trial);
        VisitedPlatform platform =
                new VisitedPlatform(trial, trial.start(), VisitScript.read(trial.root(), "today"));
        int bearable = platform.warmUp();
        Measured today = Measured.of(platform, released == null ? bearable : released.crowd());
        FigureCollector figures = trial.figures();
        compare(figures, today, released);
        Optional<VisitCost> cost = platform.cost(bearable);
        if (cost.isPresent()) {
            cost.get().write(trial.root().resolve(VisitCost.MEASURED));
            figures.note("for ./dao perf capacity --cost: " + VisitCost.MEASURED);
        }
        // Last, because they may overload the machine.
        if (released != null) {
            int crowd = Math.min(3 * released.crowd(), Visitors.PEOPLE);
            platform.grow(bearable, crowd);
            platform.rounds(crowd).forEach(round -> TRIPLED.add(figures, round));
        }
        EVERYONE.add(figures, platform.everyone());
        EVENING.add(figures, platform.evening());
    }

    private static void compare(
            FigureCollector figures, Measured today, @Nullable Measured released) {
        figures.add(CROWD, today.crowd());
        BiConsumer<Target, ToDoubleFunction<Measured>> add =
                (target, figure) -> figures.add(target, today, released, figure);
        WRITES.forEach((route, target) -> add.accept(target, build -> build.millis(route)));
        IntStream.range(0, today.lists().size())
                .forEach(i -> add.accept(LISTS, build -> build.lists().get(i)));
        for (int i = 0; i < today.rounds().size(); i++) {
            Pair pair =
                    new Pair(
                            figures,
                            today.rounds().get(i),
                            released == null ? null : released.rounds().get(i));
            pair.add(CPU, Round::millisPerPage);
            pair.add(BUSY, round -> 100 * round.load().busy());
            P95.forEach((step, target) ->
                    pair.add(target, round -> round.p95().getOrDefault(step, Double.NaN)));
        }
        String table =
                RouteTable.of(today.routes(), released == null ? Map.of() : released.routes())
                        .toString();
        System.out.print(table);
        figures.note("µs of CPU for a request:\n\n" + table);
    }

    private static @Nullable Measured released(Trial trial) throws Exception {
        TemporaryPlatform started = trial.startReleased().orElse(null);
        if (started == null) {
            return null;
        }
        VisitedPlatform platform =
                new VisitedPlatform(
                        trial,
                        started,
                        VisitScript.read(trial.root(), "today").without("/api/v1/meetings"));
        return Measured.of(platform, platform.warmUp());
    }

    /** A round of today, and the same round of the release if that was measured. */
    private record Pair(FigureCollector figures, Round today, @Nullable Round released) {
        void add(Target target, ToDoubleFunction<Round> figure) {
            if (counts(target, today) && (released == null || counts(target, released))) {
                figures.add(target, today, released, figure);
            }
        }

        private boolean counts(Target target, Round round) {
            Map<String, Integer> errors = round.errors();
            if (!errors.isEmpty()) {
                figures.note("a round was left out, because requests failed: " + errors);
            } else if (!round.load().result().counts()) {
                figures.missing(target, "the generator could not keep the rate");
            }
            return errors.isEmpty() && round.load().result().counts();
        }
    }
}
