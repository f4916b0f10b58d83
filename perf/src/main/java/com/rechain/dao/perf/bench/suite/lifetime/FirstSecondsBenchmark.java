package com.rechain.dao.perf.bench.suite.lifetime;

import com.rechain.dao.devstack.fleet.AotMode;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.peer.Wrk;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Measures a new instance in the first seconds after it is ready, as when an autoscaler adds it,
 * and compares it with a warm one. Runs once with an AOT cache and a warm-up, as in the Helm chart,
 * and once with neither.
 */
public final class FirstSecondsBenchmark implements Benchmark {
    private static final List<ServiceName> SERVICES =
            List.of(ServiceName.GATEWAY, ServiceName.PROPOSAL_SERVICE);

    private static final int PROPOSALS = 40;
    private static final int CONNECTIONS = 16;
    private static final int GENERATOR_CORE = 1;
    private static final int CALM_RATE_DIVISOR = 5;
    private static final Duration FULL_LOAD_TIME = Duration.ofSeconds(5);
    private static final Duration CALM_LOAD_TIME = Duration.ofSeconds(10);
    private static final String WARM_UP = "4s";

    private record ServiceTargets(FigureTarget ready, FigureTarget rate, FigureTarget p99) {
        static ServiceTargets of(ServiceName service) {
            String name = service.text();
            return new ServiceTargets(
                    FigureTarget.of(name + " ready after", "s"),
                    FigureTarget.of(name + ", rate of the first 5 s", "% of the steady")
                            .atLeast(80),
                    FigureTarget.of(name + ", p99 of the first 10 s", "times the steady")
                            .atMost(3));
        }

        Stream<FigureTarget> all() {
            return Stream.of(ready, rate, p99);
        }
    }

    /** The performance of a warm instance, for comparison. */
    private record WarmPerformance(double rate, double p99) {}

    private record StartVariant(String name, UnaryOperator<FleetSettings> change) {}

    private record NewInstancePerformance(
            double readySeconds, double ratePercent, double p99Times) {}

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "first-seconds",
                "Lists from an instance that has just become ready, compared with a warm one.",
                "an instance without AOT cache and warm-up",
                "Rates by wrk with 16 connections for 5 s; p99 in an open loop at a fifth of the"
                        + " steady rate for 10 s. Each uses a new instance.",
                SERVICES.stream().flatMap(service -> ServiceTargets.of(service).all()).toList());
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform =
                trial.startWith(ServiceName.GATEWAY, "DAO_GATEWAY_CACHE_ENABLED", "false");
        LoadTestSpace space = trial.createSpace();
        space.openProposals(PROPOSALS);
        String path = space.proposalsPath() + "&limit=20";
        trial.warmUp(2_000, FULL_LOAD_TIME, _ -> PlannedRequest.get(path));
        trial.runRounds(_ -> {
            for (ServiceName service : SERVICES) {
                ServiceTargets figures = ServiceTargets.of(service);
                WarmPerformance steady = steady(trial, platform.service(service), path);
                StartVariant warmed =
                        new StartVariant(
                                "AOT cache and warm-up",
                                usual -> usual.withVariable(service, "DAO_WARM_UP_TIME", WARM_UP));
                StartVariant bare =
                        new StartVariant("neither", usual -> usual.withAot(AotMode.OFF));
                NewInstancePerformance with = measureFresh(trial, service, warmed, path, steady);
                NewInstancePerformance without = measureFresh(trial, service, bare, path, steady);
                trial.figures().add(figures.ready(), with.readySeconds(), without.readySeconds());
                trial.figures().add(figures.rate(), with.ratePercent(), without.ratePercent());
                trial.figures().add(figures.p99(), with.p99Times(), without.p99Times());
            }
        });
    }

    private static WarmPerformance steady(BenchmarkRun trial, URI target, String path)
            throws Exception {
        double rate = rate(target, path);
        double p99 = calm(trial, "steady", target, path, rate).percentileMillis(99);
        return new WarmPerformance(rate, p99);
    }

    private static NewInstancePerformance measureFresh(
            BenchmarkRun trial,
            ServiceName service,
            StartVariant start,
            String path,
            WarmPerformance steady)
            throws Exception {
        TemporaryPlatform platform = trial.platform();
        long began = System.nanoTime();
        ServiceInstance busy = platform.startAnother(service, start.change());
        double ready = (System.nanoTime() - began) / 1e9;
        double rate;
        try {
            rate = rate(URI.create(busy.url()), path);
        } finally {
            busy.server().stop();
        }
        ServiceInstance calm = platform.startAnother(service, start.change());
        double p99;
        try {
            URI target = URI.create(calm.url());
            p99 = calm(trial, start.name(), target, path, steady.rate()).percentileMillis(99);
        } finally {
            calm.server().stop();
        }
        System.out.printf(
                Locale.ROOT,
                "    %-18s %s: ready after %.1f s, %,.0f/s of %,.0f/s, p99 %.1f of %.1f ms%n",
                service.text(),
                start.name(),
                ready,
                rate,
                steady.rate(),
                p99,
                steady.p99());
        return new NewInstancePerformance(ready, 100 * rate / steady.rate(), p99 / steady.p99());
    }

    private static double rate(URI target, String path) throws Exception {
        return Wrk.run(target.resolve(path), CONNECTIONS, FULL_LOAD_TIME, GENERATOR_CORE)
                .perSecond();
    }

    private static MeasuredLoad calm(
            BenchmarkRun trial, String what, URI target, String path, double rate) {
        return trial.load(
                what,
                target,
                rate / CALM_RATE_DIVISOR,
                CALM_LOAD_TIME,
                _ -> PlannedRequest.get(path));
    }
}
