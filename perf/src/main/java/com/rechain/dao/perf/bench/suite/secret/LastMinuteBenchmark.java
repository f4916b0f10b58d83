package com.rechain.dao.perf.bench.suite.secret;

import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Counts the secret ballots that are lost when many arrive just before the vote closes. */
public final class LastMinuteBenchmark implements Benchmark {
    private static final FigureTarget LIMITED =
            FigureTarget.of("secret ballots that got 429", "").atMost(0);
    private static final FigureTarget MISSED =
            FigureTarget.of("secret ballots that were not counted", "").atMost(0);
    private static final FigureTarget WAITED = FigureTarget.of("p99 of their answers", "ms");
    private static final FigureTarget OPEN = FigureTarget.of("p99 of open votes meanwhile", "ms");

    private static final int EARLY = 500;
    private static final int LATE = 300;
    private static final int OPEN_RATE = 50;
    private static final Duration RUSH = Duration.ofSeconds(4);
    private static final Duration LENGTH = Duration.ofSeconds(150);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "last-minute",
                "300 secret ballots within four seconds, the last one a second before the close, beside 50 open votes a second.",
                "none",
                "Open loop, measured once. No ballot is sent again. 500 earlier ballots warm the service up.",
                LIMITED,
                MISSED,
                WAITED,
                OPEN);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform =
                trial.startWith(
                        ServiceName.PROPOSAL_SERVICE, "DAO_PROPOSAL_MIN_VOTING_PERIOD", "PT1S");
        BenchElection election = BenchElection.open(platform.databases(), EARLY + LATE, LENGTH);
        LoadTestSpace space =
                LoadTestSpace.create(platform.anonymous().withAttempts(10), "bench", "Bench");
        BallotRequests open =
                new BallotRequests(space.registerMembers(20), space.openProposals(10));
        election.cast(election.voters().subList(LATE, LATE + EARLY), new LongAdder());
        trial.load("warm-up", OPEN_RATE, untilRush(election).minus(RUSH), open::next);
        Thread.sleep(untilRush(election));
        CompletableFuture<MeasuredLoad> beside =
                CompletableFuture.supplyAsync(() ->
                        trial.load("open votes", OPEN_RATE, RUSH.multipliedBy(2), open::next));
        LoadResult rush =
                trial.load("secret votes", (double) LATE / RUSH.toSeconds(), RUSH, election::ballot)
                        .result();
        trial.figures().add(OPEN, beside.join().percentileMillis(99));
        trial.figures().add(WAITED, rush.percentileMillis(99));
        trial.figures().add(LIMITED, rush.statuses().getOrDefault(429, 0L));
        trial.figures().add(MISSED, EARLY + LATE - election.awaitBallotCount());
    }

    private static Duration untilRush(BenchElection election) {
        Duration left =
                Duration.between(Instant.now(), election.endsAt()).minus(RUSH).minusSeconds(1);
        if (left.isNegative()) {
            throw new IllegalStateException("the ballots were not prepared before the vote ended");
        }
        return left;
    }
}
