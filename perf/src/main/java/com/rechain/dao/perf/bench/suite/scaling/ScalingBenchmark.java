package com.rechain.dao.perf.bench.suite.scaling;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.load.ClosedLoop;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.measure.MachineTicks;
import com.rechain.dao.perf.peer.CpuShares;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Measures the highest rates of reads and of ballots with 4, 2 and 1 instances of their service.
 */
public final class ScalingBenchmark implements Benchmark {
    private static final List<Integer> INSTANCES = List.of(4, 2, 1);

    /** CPU limit per instance; low enough to leave room for all other processes on two cores. */
    private static final double CORES = 0.15;

    /** Enough clients to keep an instance busy without triggering load shedding. */
    private static final int CLIENTS_PER_INSTANCE = 16;

    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration LOAD_TIME = Duration.ofSeconds(10);

    private record ScaledRequests(String name, ServiceName service) {
        FigureTarget target(int instances) {
            FigureTarget rate =
                    FigureTarget.of(
                            "%s, %d of %s".formatted(name, instances, service.text()), "/s");
            return instances == 4 ? rate.ratioAtLeast(3) : rate;
        }
    }

    private static final ScaledRequests READS =
            new ScaledRequests("reads", ServiceName.PROPOSAL_SERVICE);
    private static final ScaledRequests BALLOTS =
            new ScaledRequests("ballots", ServiceName.VOTING_SERVICE);

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "scaling",
                "Signed-in lists, and ballots, through the gateway. Each instance of their service has 0.15 cores.",
                "one instance",
                "16 clients for each instance send one request after the other for 10 s, and the successes count. The services have the first compiler alone: the second would take the small shares for hours.",
                Stream.of(READS, BALLOTS)
                        .flatMap(kind -> INSTANCES.stream().map(kind::target))
                        .toList());
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        CpuShares.require().close();
        trial.start(ScalingBenchmark::withAllInstances);
        LoadTestSpace space = trial.createSpace();
        List<SignedIn> members = space.registerMembers(100);
        BallotRequests ballots = new BallotRequests(members, space.openProposals(20));
        List<PlannedRequest> lists =
                members.stream()
                        .map(member ->
                                PlannedRequest.get(space.proposalsPath(), member.accessToken()))
                        .toList();
        measure(trial, READS, n -> lists.get((int) (n % lists.size())));
        measure(trial, BALLOTS, ballots::next);
    }

    private static FleetSettings withAllInstances(FleetSettings usual) {
        FleetSettings settings =
                usual.withInstances(READS.service(), INSTANCES.getFirst())
                        .withInstances(BALLOTS.service(), INSTANCES.getFirst());
        for (ServiceName service : ServiceName.values()) {
            settings = settings.withJvmOption(service, "-XX:TieredStopAtLevel=1");
        }
        return settings;
    }

    private static void measure(
            BenchmarkRun trial, ScaledRequests kind, LongFunction<PlannedRequest> plan)
            throws Exception {
        TemporaryPlatform platform = trial.platform();
        double _ = rate(trial, "warm-up", INSTANCES.getFirst(), WARM_UP, plan);
        List<ServiceInstance> running = new ArrayList<>(platform.instances());
        running.removeIf(instance -> instance.service() != kind.service());
        Map<Integer, List<Double>> rates = new HashMap<>();
        for (int count : INSTANCES) {
            while (running.size() > count) {
                running.removeLast().server().stop();
            }
            rates.put(count, measureRates(trial, kind, running, plan));
        }
        for (int count : INSTANCES) {
            for (int round = 0; round < trial.roundCount(); round++) {
                trial.figures()
                        .add(
                                kind.target(count),
                                Objects.requireNonNull(rates.get(count)).get(round),
                                Objects.requireNonNull(rates.get(1)).get(round));
            }
        }
    }

    private static List<Double> measureRates(
            BenchmarkRun trial,
            ScaledRequests kind,
            List<ServiceInstance> running,
            LongFunction<PlannedRequest> plan)
            throws Exception {
        try (CpuShares shares = CpuShares.require()) {
            limit(shares, running);
            double _ = rate(trial, "settling", running.size(), LOAD_TIME, plan);
            return Stream.generate(() -> rate(trial, kind.name(), running.size(), LOAD_TIME, plan))
                    .limit(trial.roundCount())
                    .toList();
        }
    }

    /** Runs a closed-loop load and returns the successful requests per second. */
    private static double rate(
            BenchmarkRun trial,
            String what,
            int instances,
            Duration time,
            LongFunction<PlannedRequest> plan) {
        TemporaryPlatform platform = trial.platform();
        MachineTicks machine = MachineTicks.now();
        CpuTime before = CpuTime.of(platform.processes());
        LoadResult result =
                ClosedLoop.run(platform.gateway(), CLIENTS_PER_INSTANCE * instances, time, plan);
        System.out.printf(
                Locale.ROOT,
                "    %s, %d running: %,.0f/s, %d failed, %.0f %% busy; %% of a core: %s%n",
                what,
                instances,
                result.goodput(),
                result.failed(),
                100 * MachineTicks.now().shareSince(machine),
                CpuTime.of(platform.processes())
                        .since(before)
                        .breakdown(result.totalDuration().toNanos() / 100.0));
        return result.goodput();
    }

    private static void limit(CpuShares shares, List<ServiceInstance> instances)
            throws IOException {
        for (ServiceInstance instance : instances) {
            shares.limit(instance.server().process().pid(), CORES);
        }
    }
}
