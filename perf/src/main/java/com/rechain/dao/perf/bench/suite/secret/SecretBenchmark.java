package com.rechain.dao.perf.bench.suite.secret;

import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.VerifierRun;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.function.LongFunction;

/** Measures one secret vote of 10,000 voters, from its first ballot to its verification. */
public final class SecretBenchmark implements Benchmark {
    private static final FigureTarget VOTES = FigureTarget.of("secret votes", "/s");
    private static final FigureTarget ALONE = FigureTarget.of("p99 of open votes", "ms");
    private static final FigureTarget FLOODED =
            FigureTarget.of("p99 of open votes in a flood of false proofs", "ms");
    private static final FigureTarget BESIDE =
            FigureTarget.of("p99 of open votes in a flood of secret votes", "ms");
    private static final FigureTarget YIELDING =
            FigureTarget.of("secret votes beside open votes", "/s");
    private static final FigureTarget CLOSING =
            FigureTarget.of("from the close to the result", "s");
    private static final FigureTarget VERIFIED =
            FigureTarget.of("ballots verified", "/s").ratioAtLeast(2);
    private static final Path TOOL =
            Path.of(System.getProperty("user.home"), ".cache/rechain-dao/belenios/belenios-tool");
    private static final int OPEN_RATE = 50;
    private static final int FLOOD_RATE = 150;
    private static final Duration LOAD_TIME = Duration.ofSeconds(8);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "secret",
                "A secret vote with three answers and 10,000 weighted voters.",
                "belenios-tool election verify",
                "Each round casts a third of its part of the ballots, four at a time, and sends 50 open votes a second, alone, next to 150 false ballots, and next to the rest of that part. Closing and verifying are measured once.",
                VOTES,
                ALONE,
                FLOODED,
                BESIDE,
                YIELDING,
                CLOSING,
                VERIFIED);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.startUntrained();
        BenchElection election =
                BenchElection.open(platform.databases(), BenchElection.VOTERS, Duration.ofHours(2));
        LoadTestSpace space =
                LoadTestSpace.create(platform.anonymous().withAttempts(10), "bench", "Bench");
        BallotRequests open =
                new BallotRequests(space.registerMembers(20), space.openProposals(10));
        List<PlannedRequest> forged = election.forged(FLOOD_RATE * 2);
        LongFunction<PlannedRequest> falseProofs = n -> forged.get((int) (n % forged.size()));
        IntFunction<List<BenchElection.Voter>> part =
                n ->
                        election.voters()
                                .subList(
                                        n * BenchElection.VOTERS / (trial.roundCount() + 1),
                                        (n + 1) * BenchElection.VOTERS / (trial.roundCount() + 1));
        election.cast(part.apply(0), new LongAdder());
        trial.warmUp(OPEN_RATE * 4, LOAD_TIME, open::next);
        trial.warmUp(FLOOD_RATE, LOAD_TIME, falseProofs);
        trial.runRounds(round -> {
            List<BenchElection.Voter> voters = part.apply(round);
            int third = voters.size() / 3;
            trial.figures().add(VOTES, election.cast(voters.subList(0, third), new LongAdder()));
            measureOpenVotes(trial, ALONE, open);
            CompletableFuture<MeasuredLoad> flood =
                    CompletableFuture.supplyAsync(
                            () -> trial.load("false proofs", FLOOD_RATE, LOAD_TIME, falseProofs));
            measureOpenVotes(trial, FLOODED, open);
            flood.join();
            LongAdder stored = new LongAdder();
            long began = System.nanoTime();
            CompletableFuture<Double> rest =
                    CompletableFuture.supplyAsync(
                            () -> election.cast(voters.subList(third, voters.size()), stored));
            measureOpenVotes(trial, BESIDE, open);
            trial.figures().add(YIELDING, stored.sum() * 1e9 / (System.nanoTime() - began));
            rest.join();
        });
        trial.figures().add(CLOSING, election.close());
        verify(trial, election.downloadElectionFile(platform.folder("election")));
    }

    private static void measureOpenVotes(
            BenchmarkRun trial, FigureTarget target, BallotRequests open) {
        MeasuredLoad load = trial.load("open votes", OPEN_RATE, LOAD_TIME, open::next);
        if (trial.figures().checkValid(target, load)) {
            trial.figures().add(target, load.percentileMillis(99));
        }
    }

    private static void verify(BenchmarkRun trial, Path file)
            throws IOException, InterruptedException {
        double ours =
                BenchElection.VOTERS
                        / new VerifierRun(file, "10,000 ballots").timeOurJar(trial.root());
        if (Files.isExecutable(TOOL)) {
            trial.figures()
                    .add(
                            VERIFIED,
                            ours,
                            BenchElection.VOTERS
                                    / new VerifierRun(file, "all checks passed")
                                            .time(TOOL.toString(), "election", "verify"));
        } else {
            trial.figures().add(VERIFIED, ours);
            trial.figures()
                    .note("without a peer: run voting-service/src/test/install-belenios-tool");
        }
    }
}
