package com.rechain.dao.perf.bench.suite.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.perf.bench.trial.BenchSpace;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.Target;
import com.rechain.dao.perf.bench.trial.Trial;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.peer.MissingToolException;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Measures lists of proposals through the gateway, and compares them with nginx serving the same
 * bytes as a file.
 */
public final class ListBenchmark implements Benchmark {
    private static final Target P50 = Target.of("p50 at 1,000/s", "ms");
    private static final Target P99 = Target.of("p99 at 1,000/s", "ms");
    private static final Target HELD = Target.of("rate held", "/s").ratioAtLeast(0.35);

    static final int PROPOSALS = 40;
    private static final double MAX_MILLIS = 100;
    private static final Duration LOAD_TIME = Duration.ofSeconds(6);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "list",
                "The list of a space's proposals from proposal-service's cache, through a gateway"
                        + " without its own cache.",
                "nginx with one worker, serving the same bytes as a file",
                "Open loop; one list of 20 proposals. A rate is held if nothing fails and p99"
                        + " stays within 100 ms for 4 s.",
                P50,
                P99,
                HELD);
    }

    @Override
    public void measure(Trial trial) throws Exception {
        TemporaryPlatform platform =
                trial.start(settings ->
                        settings.withVariable(
                                ServiceName.GATEWAY, "DAO_GATEWAY_CACHE_ENABLED", "false"));
        BenchSpace space = BenchSpace.create(platform.anonymous());
        space.openProposals(PROPOSALS);
        String path = "/api/v1/proposals?spaceId=" + space.id() + "&limit=20";
        PlannedRequest list = PlannedRequest.get(path);
        warmUp(trial, platform, list);
        byte[] bytes = platform.anonymous().get(path).orFail().body().getBytes(UTF_8);
        trial.figures().note("the list has " + bytes.length + " bytes");
        Optional<Nginx> nginx = peer(trial, platform, bytes);
        try {
            measure(trial, platform, list, nginx);
        } finally {
            nginx.ifPresent(Nginx::close);
        }
    }

    private static void measure(
            Trial trial, TemporaryPlatform platform, PlannedRequest list, Optional<Nginx> nginx)
            throws Exception {
        MaxRateSearch gateway = climb(trial, "list", platform.gateway(), list);
        PlannedRequest file = PlannedRequest.get("/file");
        Optional<MaxRateSearch> peer =
                nginx.map(one -> climb(trial, "nginx, the same as a file", one.address(), file));
        trial.rounds(_ -> {
            steady(trial, platform, _ -> list);
            double held = gateway.highestHeld();
            if (peer.isEmpty()) {
                trial.figures().add(HELD, held);
            } else {
                trial.figures().add(HELD, held, peer.get().highestHeld());
            }
            MeasuredLoad best = gateway.best();
            if (best != null) {
                trial.figures().cost(HELD, best);
                trial.figures().note("CPU µs/list when held: " + best.breakdown());
            }
        });
    }

    static void warmUp(Trial trial, TemporaryPlatform platform, PlannedRequest list) {
        trial.load("warm-up", platform.gateway(), 1_500, LOAD_TIME, _ -> list);
        trial.warmUp(platform.gateway(), 3_000, LOAD_TIME, _ -> list);
    }

    private static MaxRateSearch climb(
            Trial trial, String name, URI target, PlannedRequest request) {
        return new MaxRateSearch(trial, name, target, 2_000, MAX_MILLIS, _ -> request);
    }

    private static void steady(
            Trial trial, TemporaryPlatform platform, LongFunction<PlannedRequest> plan) {
        MeasuredLoad loaded = trial.load("list", platform.gateway(), 1_000, LOAD_TIME, plan);
        if (trial.counts(P99, loaded.result()) && trial.counts(P50, loaded.result())) {
            trial.figures().add(P50, loaded.result().millis(50));
            trial.figures().add(P99, loaded.result().millis(99));
            trial.figures().cost(P99, loaded);
        }
    }

    private static Optional<Nginx> peer(Trial trial, TemporaryPlatform platform, byte[] bytes)
            throws IOException, InterruptedException {
        try {
            return Optional.of(
                    Nginx.forwarding(
                            platform.folder("nginx"),
                            bytes,
                            platform.service(ServiceName.PROPOSAL_SERVICE)));
        } catch (MissingToolException e) {
            trial.figures().missing(HELD, "no ratio: " + e.sentence());
            return Optional.empty();
        }
    }
}
