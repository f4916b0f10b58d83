package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.RouteCosts.Cost;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.peer.ReleasedBuild;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the CPU cost of a page and of each route, compared with the last release. */
public final class VisitsBenchmark implements Benchmark {
    /** The most that the last release can serve on two slow cores. */
    private static final int PEOPLE = 1_500;

    private static final Duration WARM_UP = Duration.ofMinutes(5);

    private static final FigureTarget CPU =
            FigureTarget.of("CPU for a page", "ms").ratioAtMost(0.4);
    private static final FigureTarget BUSY = FigureTarget.of("machine busy", "%");
    private static final FigureTarget P95 = FigureTarget.of("p95 of the slowest step", "ms");
    private static final Map<String, FigureTarget> WRITES =
            new TreeMap<>(
                    Map.of(
                            RouteCosts.PUBLISHING,
                            FigureTarget.of("CPU for writing and publishing", "ms"),
                            "POST /api/v1/proposals/{proposal}/comments",
                            FigureTarget.of("CPU for a comment", "ms"),
                            "POST " + BrowserRequests.REFRESH,
                            FigureTarget.of("CPU for a refresh", "ms")));

    /** The measurements of one build. */
    private record BuildMeasurement(List<VisitRound> rounds, Map<String, Cost> routes) {
        double millis(String route) {
            return Objects.requireNonNull(routes.get(route)).all() / 1e3;
        }
    }

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "visits",
                "1,500 signed-in people open a page every 30 s and vote on every fourth.",
                "the release " + ReleasedBuild.COMMIT,
                "Open loop of pages with the requests in perf/visits, on one platform after the other, each after five minutes of warm-up. CPU is without the compilers; that of a route is also without what the platform uses anyway.",
                Stream.concat(Stream.of(CPU, BUSY, P95), WRITES.values().stream()).toList());
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform peer = trial.startReleased().orElse(null);
        BuildMeasurement released =
                peer == null ? null : measure(trial, peer, VisitScript.released(trial.root()));
        BuildMeasurement today = measure(trial, trial.start(), VisitScript.today(trial.root()));

        FigureCollector figures = trial.figures();
        WRITES.forEach((route, target) ->
                figures.add(target, today, released, build -> build.millis(route)));
        for (int i = 0; i < today.rounds().size(); i++) {
            RoundComparison pair =
                    new RoundComparison(
                            figures,
                            today.rounds().get(i),
                            released == null ? null : released.rounds().get(i));
            pair.add(CPU, VisitRound::millisPerPage);
            pair.add(BUSY, VisitRound::percentBusy);
            pair.add(P95, round -> round.outcomes().highestP95());
        }
        String table =
                RouteTable.of(today.routes(), released == null ? Map.of() : released.routes())
                        .toString();
        System.out.print(table);
        figures.note("µs of CPU for a request:\n\n" + table);
    }

    private static BuildMeasurement measure(
            BenchmarkRun trial, TemporaryPlatform platform, VisitScript script) throws Exception {
        try (Crowd crowd = new Crowd(trial, platform, script);
                OpenLoop single = new OpenLoop(platform.gateway())) {
            crowd.warmUp(
                    Crowd.INITIAL_PEOPLE,
                    PEOPLE,
                    Collections.min(List.of(WARM_UP, trial.warmUpLimit())));
            List<VisitRound> rounds = new ArrayList<>();
            trial.runRounds(_ -> rounds.add(crowd.visit("visits", PEOPLE, Crowd.ROUND)));
            crowd.disconnectAll();
            single.allowLateSends();
            return new BuildMeasurement(
                    rounds,
                    new RouteCosts(platform, crowd.people(Crowd.INITIAL_PEOPLE), single)
                            .measure(script));
        }
    }

    /** A round of the current build, and the same round of the release if that was measured. */
    private record RoundComparison(
            FigureCollector figures, VisitRound today, @Nullable VisitRound released) {
        void add(FigureTarget target, ToDoubleFunction<VisitRound> figure) {
            if (checkValid(target, today) && (released == null || checkValid(target, released))) {
                figures.add(target, today, released, figure);
            }
        }

        private boolean checkValid(FigureTarget target, VisitRound round) {
            Map<String, Integer> errors = round.outcomes().errors();
            if (!errors.isEmpty()) {
                figures.note("a round was left out, because requests failed: " + errors);
            } else if (!round.load().result().wasSentAsPlanned()) {
                figures.markMissing(target, "the generator could not keep the rate");
            }
            return errors.isEmpty() && round.load().result().wasSentAsPlanned();
        }
    }
}
