package com.rechain.dao.perf.bench.suite.token;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import java.util.stream.Collectors;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import java.time.Duration;
import java.nio.file.Files;
import java.util.List;
import java.util.function.LongFunction;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.perf.platform.Space;
import java.util.stream.Stream;
import com.rechain.dao.perf.bench.trial.Target;
import com.rechain.dao.perf.platform.TemporaryFolder;
import com.rechain.dao.perf.bench.trial.Trial;

/** Compares the rate of signed ballots with that of ordinary ones, on one platform. */
public final class SignedVotesBenchmark implements Benchmark {
    private static final Target HELD = Target.of("rate held", "/s").ratioAtLeast(0.5);
    private static final Target CPU = Target.of("CPU for a ballot at 200/s", "µs");
    private static final int HOLDERS = 2_000;
    private static final int MEMBERS = 200;
    private static final int PROPOSALS = 60;
    private static final int RATE = 200;
    private static final double MAX_MILLIS = 250;
    private static final Duration LOAD_TIME = Duration.ofSeconds(2);
    private static final Duration WARM_UP_STEP = Duration.ofSeconds(12);
    private static final List<Integer> WARM_UP_RATES = List.of(100, 200, 300, 400, 400);

    /** Enough for a whole run on two cores. Faster machines sign more between their loads. */
    private static final int SIGNED_AHEAD = 36_000;

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "signed-votes",
                "Ballots that wallets have signed, through the gateway and without a sign-in.",
                "ordinary ballots on the same platform, in turns: first ones of 200 members on 60 proposals, then changed ones",
                "Open loop; first ballots of 2,000 holders, signed beforehand. After a minute of both kinds, a"
                        + " rate is held if nothing fails and p99 stays within 250 ms for 2 s.",
                HELD,
                CPU);
    }

    @Override
    public void measure(Trial trial) throws Exception {
        try (TemporaryFolder folder = new TemporaryFolder(Files.createTempDirectory("dao-chain"));
                Anvil anvil = Anvil.start(folder.path())) {
            List<Signer> holders = Stream.generate(Signer::random).limit(HOLDERS).toList();
            DemoToken token = DemoToken.deploy(anvil.chain());
            token.mint(
                    holders.stream()
                            .collect(Collectors.toMap(Signer::address, _ -> DemoToken.whole(10))));
            ApiClient anyone = trial.start(settings -> settings.withChain(anvil)).anonymous();
            SignedBallots signed =
                    new SignedBallots(Space.ofToken(anyone, "holders", token), anyone, holders);
            signed.prepare(SIGNED_AHEAD);
            Space club = trial.space();
            compare(
                    trial,
                    signed,
                    new BallotRequests(club.members(MEMBERS), club.openProposals(PROPOSALS)));
        }
    }

    private static void compare(Trial trial, SignedBallots signed, BallotRequests ordinary)
            throws Exception {
        for (int rate : WARM_UP_RATES) {
            trial.load(
                    "warm-up",
                    rate,
                    WARM_UP_STEP,
                    n -> n % 2 == 0 ? signed.next(n) : ordinary.next(n));
        }
        MaxRateSearch ours = search(trial, "signed", signed::next).preparedBy(signed::prepare);
        MaxRateSearch peer = search(trial, "ordinary", ordinary::next);
        trial.rounds(_ -> {
            signed.prepare(RATE * LOAD_TIME.toSeconds() + 1);
            trial.figures()
                    .compare(
                            CPU,
                            trial.load("signed", RATE, LOAD_TIME, signed::next),
                            trial.load("ordinary", RATE, LOAD_TIME, ordinary::next),
                            MeasuredLoad::cpuMicros);
            trial.figures().add(HELD, ours.highestHeld(), peer.highestHeld());
            ours.addCost(HELD);
        });
    }

    private static MaxRateSearch search(
            Trial trial, String name, LongFunction<PlannedRequest> plan) {
        return new MaxRateSearch(trial, name, trial.platform().gateway(), RATE, MAX_MILLIS, plan)
                .withLoadsOf(LOAD_TIME);
    }
}
