package com.rechain.dao.perf.bench.suite.token;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.CompilerTime;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryFolder;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the rate of signed ballots with that of ordinary ones, on one platform. */
public final class SignedVotesBenchmark implements Benchmark {
    private static final FigureTarget HELD = FigureTarget.of("rate held", "/s").ratioAtLeast(0.5);
    private static final int VOTERS = 200;
    private static final int PROPOSALS = 40;
    private static final int RATE = 300;
    private static final double MAX_MILLIS = 250;
    private static final Duration WARM_UP_STEP = Duration.ofSeconds(6);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "signed-votes",
                "Ballots that wallets have signed, through the gateway and without a sign-in.",
                "ordinary ballots of as many voters and proposals, on the same platform and in turns",
                "Open loop; first ballots of 200 voters on 40 proposals, then changed ones, signed between"
                        + " the loads. A rate is held if nothing fails and p99 stays within 250 ms for 4 s.",
                HELD);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        try (TemporaryFolder folder = new TemporaryFolder(Files.createTempDirectory("dao-chain"));
                Anvil anvil = Anvil.start(folder.path())) {
            List<Signer> holders = Stream.generate(Signer::random).limit(VOTERS).toList();
            DemoToken token = DemoToken.deploy(anvil.chain());
            token.mint(
                    holders.stream()
                            .collect(Collectors.toMap(Signer::address, _ -> DemoToken.whole(10))));
            ApiClient anonymous = trial.start(settings -> settings.withChain(anvil)).anonymous();
            SignedBallots signed =
                    new SignedBallots(
                            LoadTestSpace.createForToken(anonymous, "holders", token),
                            anonymous,
                            holders);
            signed.prepare((long) VOTERS * PROPOSALS);
            LoadTestSpace club = trial.createSpace();
            compare(
                    trial,
                    signed,
                    new BallotRequests(
                            club.registerMembers(VOTERS), club.openProposals(PROPOSALS)));
        }
    }

    private static void compare(BenchmarkRun trial, SignedBallots signed, BallotRequests ordinary)
            throws Exception {
        IntConsumer both =
                rate -> {
                    signed.prepare(rate * WARM_UP_STEP.toSeconds());
                    trial.load(
                            "warm-up",
                            rate,
                            WARM_UP_STEP,
                            n -> n % 2 == 0 ? signed.next(n) : ordinary.next(n));
                };
        IntStream.of(100, 200).forEach(both);
        WarmUp.until(
                () -> CompilerTime.of(trial.platform().processes().values()),
                trial.warmUpLimit(),
                () -> both.accept(400));
        MaxRateSearch ours = search(trial, "signed", signed::next).preparedBy(signed::prepare);
        MaxRateSearch peer = search(trial, "ordinary", ordinary::next);
        trial.runRounds(_ -> {
            trial.figures().add(HELD, ours.findHighestRate(), peer.findHighestRate());
            ours.addCost(HELD);
        });
    }

    private static MaxRateSearch search(
            BenchmarkRun trial, String name, LongFunction<PlannedRequest> plan) {
        return new MaxRateSearch(trial, name, trial.platform().gateway(), RATE, MAX_MILLIS, plan);
    }
}
