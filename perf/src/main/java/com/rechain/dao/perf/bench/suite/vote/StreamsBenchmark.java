package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.measure.Memory;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Measures the delay and the memory cost of streaming a vote's ballots to 10,000 people. */
public final class StreamsBenchmark implements Benchmark {
    private static final FigureTarget LOST = FigureTarget.of("streams lost", "").atMost(0);
    private static final FigureTarget P50 = FigureTarget.of("p50 from ballot to client", "ms");
    private static final FigureTarget P99 =
            FigureTarget.of("p99 from ballot to client", "ms").atMost(2_000);
    private static final FigureTarget AT_GATEWAY =
            FigureTarget.of("gateway's memory for a stream", "KiB");
    private static final FigureTarget AT_SERVICE =
            FigureTarget.of("voting-service's memory for a stream", "KiB");

    private static final int STREAMS = 10_000;
    // Each stream uses two sockets of a gateway, and many systems limit a process to 20,000.
    private static final int GATEWAYS = 2;
    private static final int BALLOTS = 60;
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final String HEAP = "768m";

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "streams",
                "10,000 open streams of one vote through two gateways, while 60 people vote.",
                "",
                "A ballot every 250 ms. Times count from sending a ballot until a client has read"
                        + " the event with it, for each ballot and each client. Memory for a"
                        + " stream is the growth of the process since before the first one,"
                        + " divided by 10,000. The clients run on the same machine.",
                LOST,
                P50,
                P99,
                AT_GATEWAY,
                AT_SERVICE);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start(StreamsBenchmark::withRaisedLimits);
        LoadTestSpace space = trial.createSpace();
        List<SignedIn> voters = space.registerMembers(BALLOTS);
        List<UUID> proposals = space.openProposals(trial.roundCount() + 1);
        // The first vote warms everything up.
        watch(platform, proposals.getFirst(), voters, STREAMS / 10);
        long gateway = memory(platform, ServiceName.GATEWAY);
        long service = memory(platform, ServiceName.VOTING_SERVICE);
        trial.runRounds(number -> {
            StreamMeasurement seen = watch(platform, proposals.get(number), voters, STREAMS);
            trial.figures().add(LOST, seen.lost());
            trial.figures().add(P50, seen.p50());
            trial.figures().add(P99, seen.p99());
            trial.figures().add(AT_GATEWAY, kibPerStream(seen.gateway() - gateway));
            trial.figures().add(AT_SERVICE, kibPerStream(seen.service() - service));
        });
    }

    /** The delays that the clients saw, and the memory of both services after the vote. */
    private record StreamMeasurement(
            int lost, double p50, double p99, long gateway, long service) {}

    private static FleetSettings withRaisedLimits(FleetSettings settings) {
        String all = Integer.toString(2 * STREAMS);
        ServiceName service = ServiceName.VOTING_SERVICE;
        return settings.withInstances(ServiceName.GATEWAY, GATEWAYS)
                .withVariable(service, "DAO_STREAMS_MAX", all)
                .withVariable(service, "DAO_STREAMS_MAX_PER_ADDRESS", all)
                .withVariable(ServiceName.GATEWAY, "DAO_GATEWAY_RESILIENCE_MAX_STREAMS", all)
                .withHeap(service, HEAP)
                .withHeap(ServiceName.GATEWAY, HEAP);
    }

    private static StreamMeasurement watch(
            TemporaryPlatform platform, UUID proposal, List<SignedIn> voters, int streams)
            throws Exception {
        List<InetSocketAddress> gateways =
                IntStream.range(0, GATEWAYS)
                        .mapToObj(i -> platform.ports(ServiceName.GATEWAY, i).http())
                        .map(port -> new InetSocketAddress("127.0.0.1", port))
                        .toList();
        try (StreamWatchers watchers = new StreamWatchers(gateways, proposal, voters.size());
                ExecutorService voting = Executors.newVirtualThreadPerTaskExecutor()) {
            watchers.open(streams);
            Future<?> cast = voting.submit(() -> vote(watchers, proposal, voters));
            watchers.await(voters.size());
            cast.get();
            StreamMeasurement seen =
                    new StreamMeasurement(
                            watchers.lost(),
                            watchers.delayMillis(0.5),
                            watchers.delayMillis(0.99),
                            memory(platform, ServiceName.GATEWAY),
                            memory(platform, ServiceName.VOTING_SERVICE));
            System.out.printf(
                    Locale.ROOT,
                    "    %,d streams  p50 %.0f ms  p99 %.0f ms  %d lost%n",
                    streams,
                    seen.p50(),
                    seen.p99(),
                    seen.lost());
            return seen;
        }
    }

    private static Void vote(StreamWatchers watchers, UUID proposal, List<SignedIn> voters)
            throws InterruptedException {
        for (int i = 0; i < voters.size(); i++) {
            watchers.markSent(i + 1);
            voters.get(i)
                    .api()
                    .put("/api/v1/proposals/" + proposal + "/ballot", Map.of("choice", 1))
                    .orFail();
            Thread.sleep(PAUSE);
        }
        return null;
    }

    private static long memory(TemporaryPlatform platform, ServiceName service) throws IOException {
        long sum = 0;
        for (long pid : platform.pids(service)) {
            sum += Memory.resident(pid);
        }
        return sum;
    }

    private static double kibPerStream(long bytes) {
        return bytes / 1024.0 / STREAMS;
    }
}
