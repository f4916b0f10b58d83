package com.rechain.dao.perf.bench.suite.resource;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Measures the latency of other members while one account floods the platform. */
public final class FloodBenchmark implements Benchmark {
    private static final FigureTarget P99 =
            FigureTarget.of("p99 of the others", "ms").ratioAtMost(2);
    private static final FigureTarget ADMITTED = FigureTarget.of("admitted of the flood", "%");

    private static final int MEMBERS = 100;
    private static final int PROPOSALS = 20;
    private static final int RATE = 50;
    private static final int FLOOD_RATE = 300;
    private static final Duration LOAD_TIME = Duration.ofSeconds(30);
    private static final Duration WARM_UP = Duration.ofSeconds(60);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "flood",
                "100 members read and vote while one account comments with mentions, founds spaces"
                        + " and searches, from the same address.",
                "the same members without the flood",
                "Open loop, 30 s each after 90 s of warm-up, with the shipped limits: 50 requests a second of the"
                        + " members, and 300 of the flood. Each round has a new account, which may"
                        + " first use up its whole quota.",
                P99,
                ADMITTED);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        trial.startWith(ServiceName.GATEWAY, "DAO_GATEWAY_RATE_LIMITS_FACTOR", "1");
        LoadTestSpace space = trial.createSpace();
        List<SignedIn> all = space.registerMembers(MEMBERS + trial.roundCount() + 1);
        List<SignedIn> members = all.subList(0, MEMBERS);
        List<UUID> proposals = space.openProposals(PROPOSALS);
        LongFunction<PlannedRequest> usual = usual(space, members, proposals);
        // Warm-up: each member sends a few flood requests, so that the JIT compiles that code.
        trial.load(
                "warm-up",
                10,
                LOAD_TIME,
                n -> flood(n, members.get((int) (n % MEMBERS)), members, proposals));
        trial.load("warm-up", 2 * RATE, WARM_UP, usual);
        trial.runRounds(round -> {
            SignedIn flooder = all.get(MEMBERS + round);
            MeasuredLoad quiet = trial.load("members alone", RATE, LOAD_TIME, usual);
            CompletableFuture<MeasuredLoad> flooding =
                    CompletableFuture.supplyAsync(
                            () ->
                                    trial.load(
                                            "flood",
                                            FLOOD_RATE,
                                            LOAD_TIME,
                                            n -> flood(n, flooder, members, proposals)),
                            Thread.ofPlatform()::start);
            MeasuredLoad during = trial.load("members meanwhile", RATE, LOAD_TIME, usual);
            LoadResult flood = flooding.join().result();
            trial.figures().compare(P99, during, quiet, load -> load.percentileMillis(99));
            trial.figures().add(ADMITTED, 100.0 * flood.succeeded() / flood.sent());
            trial.figures().note("answers to the flood: " + flood.statuses());
        });
    }

    /** Of five requests, one is a ballot, one reads comments, and three list proposals. */
    private static LongFunction<PlannedRequest> usual(
            LoadTestSpace space, List<SignedIn> members, List<UUID> proposals) {
        BallotRequests votes = new BallotRequests(members, proposals);
        return n -> {
            String token = members.get((int) (n / 5 % MEMBERS)).accessToken();
            return switch ((int) (n % 5)) {
                case 0 -> votes.next(n);
                case 1 -> PlannedRequest.get(comments(n / 5, proposals), token);
                default -> PlannedRequest.get(space.proposalsPath(), token);
            };
        };
    }

    private static PlannedRequest flood(
            long n, SignedIn sender, List<SignedIn> members, List<UUID> proposals) {
        String token = sender.accessToken();
        String mentioned = members.get((int) (n * 7 % MEMBERS)).handle();
        return switch ((int) (n % 3)) {
            case 0 ->
                    PlannedRequest.post(
                            comments(n, proposals),
                            token,
                            "{\"body\":\"@%s, see comment %s\"}".formatted(mentioned, n));
            case 1 ->
                    PlannedRequest.post(
                            "/api/v1/spaces",
                            token,
                            "{\"slug\":\"%s-%s\",\"name\":\"Flood\",\"about\":\"Load\",\"visibility\":\"PUBLIC\"}"
                                    .formatted(sender.handle(), n));
            default -> PlannedRequest.get("/api/v1/proposals?q=number+" + n, token);
        };
    }

    private static String comments(long n, List<UUID> proposals) {
        return "/api/v1/proposals/" + proposals.get((int) (n % PROPOSALS)) + "/comments";
    }
}
