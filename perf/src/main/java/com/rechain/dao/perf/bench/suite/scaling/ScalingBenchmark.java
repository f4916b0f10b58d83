package com.rechain.dao.perf.bench.suite.scaling;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.Target;
import com.rechain.dao.perf.bench.trial.Trial;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.peer.CpuShares;
import com.rechain.dao.perf.platform.Space;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Measures the highest rates of reads and of ballots with 4, 2 and 1 instances of their service.
 */
public final class ScalingBenchmark implements Benchmark {
    private static final List<Integer> INSTANCES = List.of(4, 2, 1);

    /** So small that four instances leave two cores room for gateway, databases and generator. */
    private static final double CORES = 0.15;

    private static final Duration STRETCH = Duration.ofSeconds(10);

    /**
     * @param warmUp the rate of the warm-up, which has no limit
     * @param first the rate for each instance at which the search begins
     * @param maxMillis the owner's warning level for it
     */
    private record Kind(
            String name, ServiceName service, double warmUp, double first, double maxMillis) {
        Target target(int instances) {
            Target rate =
                    Target.of("%s, %d of %s".formatted(name, instances, service.text()), "/s");
            return instances == 4 ? rate.ratioAtLeast(3) : rate;
        }
    }

    private static final Kind READS =
            new Kind("reads", ServiceName.PROPOSAL_SERVICE, 2_000, 200, 600);
    private static final Kind BALLOTS =
            new Kind("ballots", ServiceName.VOTING_SERVICE, 300, 25, 800);

    @Override
    public BenchmarkDeclaration declaration() {
        return new BenchmarkDeclaration(
                "scaling",
                "Signed-in lists, and ballots, through the gateway. Each instance of their service has 0.15 cores.",
                "one instance",
                "Open loop, after a warm-up without the limit. A rate is held if nothing fails for 4 s, and p99 stays within 600 ms for lists and 800 ms for ballots. Instances are stopped one by one, so fewer are warmer.",
                Stream.of(READS, BALLOTS)
                        .flatMap(kind -> INSTANCES.stream().map(kind::target))
                        .toList());
    }

    @Override
    public void measure(Trial trial) throws Exception {
        CpuShares.require().close();
        trial.start(settings ->
                settings.withInstances(READS.service(), INSTANCES.getFirst())
                        .withInstances(BALLOTS.service(), INSTANCES.getFirst()));
        Space space = trial.space();
        List<SignedIn> members = space.members(100);
        BallotRequests ballots = new BallotRequests(members, space.openProposals(20));
        List<PlannedRequest> lists =
                members.stream()
                        .map(member ->
                                PlannedRequest.get(
                                        "/api/v1/proposals?spaceId=" + space.id(),
                                        member.accessToken()))
                        .toList();
        measure(trial, READS, n -> lists.get((int) (n % lists.size())));
        measure(trial, BALLOTS, ballots::next);
    }

    private static void measure(Trial trial, Kind kind, LongFunction<PlannedRequest> plan)
            throws Exception {
        TemporaryPlatform platform = trial.platform();
        trial.load("warm-up", kind.warmUp() / 4, STRETCH, plan);
        trial.warmUp(kind.warmUp(), STRETCH, plan);
        List<ServiceInstance> running = new ArrayList<>(platform.instances());
        running.removeIf(instance -> instance.service() != kind.service());
        Map<Integer, List<Double>> rates = new HashMap<>();
        for (int count : INSTANCES) {
            while (running.size() > count) {
                running.removeLast().server().stop();
            }
            rates.put(count, rates(trial, kind, running, plan));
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

    private static List<Double> rates(
            Trial trial,
            Kind kind,
            List<ServiceInstance> running,
            LongFunction<PlannedRequest> plan)
            throws Exception {
        double first = kind.first() * running.size();
        try (CpuShares shares = CpuShares.require()) {
            limit(shares, running);
            trial.load("settling", first, STRETCH, plan);
            MaxRateSearch search =
                    new MaxRateSearch(
                            trial,
                            "%s, %d".formatted(kind.name(), running.size()),
                            trial.platform().gateway(),
                            first,
                            kind.maxMillis(),
                            plan);
            return Stream.generate(search::highestHeld).limit(trial.roundCount()).toList();
        }
    }

    private static void limit(CpuShares shares, List<ServiceInstance> instances)
            throws IOException {
        for (ServiceInstance instance : instances) {
            shares.limit(instance.server().process().pid(), CORES);
        }
    }
}
