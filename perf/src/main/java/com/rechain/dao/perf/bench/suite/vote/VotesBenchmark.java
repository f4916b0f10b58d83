package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.peer.CommitBaseline;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Measures votes through the gateway, and compares them with bare commits on the same database. */
public final class VotesBenchmark implements Benchmark {
    private static final FigureTarget P50 = FigureTarget.of("p50 at 1,000/s", "ms");
    private static final FigureTarget P99 = FigureTarget.of("p99 at 1,000/s", "ms");
    private static final FigureTarget HELD = FigureTarget.of("rate held", "/s").ratioAtLeast(0.5);
    private static final FigureTarget FRESH =
            FigureTarget.of("CPU for a vote 10 s after a start", "times the warm").atMost(2);
    private static final Duration FIRST_SECONDS = Duration.ofSeconds(10);

    // Low enough to leave idle CPU: saturated cores would cap the measured cost of a vote.
    private static final int FRESH_RATE = 100;

    private static final int MEMBERS = 300;

    /** Few, because each notifies all members, which must finish before the rounds begin. */
    private static final int PROPOSALS = 30;

    private static final Duration RAW_COMMIT_TIME = Duration.ofSeconds(3);
    private static final List<Integer> WARM_UP_RATES = List.of(300, 600, 1_000, 2_000);
    private static final int[] RAW_CONNECTIONS = {8, 12, 16};

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "votes",
                "Votes through the gateway. When the response arrives, the vote is durable,"
                        + " unique and in the outbox.",
                "single-row commits of a ballot's size by JDBC on the same database server, with"
                        + " the best of 8, 12 and 16 connections",
                "Open loop; first ballots of 300 members on 30 proposals, then changed ones. A"
                        + " rate is held if nothing fails and p99 stays within 100 ms for 4 s.",
                P50,
                P99,
                HELD,
                FRESH);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        TemporaryPlatform platform = trial.start();
        WarmedUpBallots votes =
                WarmedUpBallots.prepare(trial, MEMBERS, PROPOSALS, 1_000, WARM_UP_RATES);
        CommitBaseline raw = new CommitBaseline(platform.backing().primary());
        trial.runRounds(_ -> {
            trial.figures().addLatency(P50, P99, votes.runSteadyLoad(), null);
            double held = votes.search().findHighestRate();
            trial.figures().add(HELD, held, bestRawCommitRate(raw));
            votes.search().addCost(HELD);
        });
        measureAfterRestart(trial, platform, votes.ballots());
    }

    /** Compares the CPU cost of a vote after a restart with the warm cost, including the JIT. */
    private static void measureAfterRestart(
            BenchmarkRun trial, TemporaryPlatform platform, BallotRequests ballots) {
        Function<String, MeasuredLoad> load =
                what -> trial.load(what, FRESH_RATE, FIRST_SECONDS, ballots::next);
        // Gives the replica time to apply the raw commits.
        MeasuredLoad _ = load.apply("settling");
        MeasuredLoad warm = load.apply("warm");
        platform.restart(UnaryOperator.identity());
        MeasuredLoad _ = load.apply("first seconds");
        MeasuredLoad fresh = load.apply("after 10 s");
        if (trial.figures().checkValid(FRESH, warm) && trial.figures().checkValid(FRESH, fresh)) {
            trial.figures().add(FRESH, fresh.cpuMicros() / warm.cpuMicros());
        }
    }

    private static double bestRawCommitRate(CommitBaseline raw) throws Exception {
        double best = 0;
        for (int connections : RAW_CONNECTIONS) {
            double commits = raw.measure(connections, RAW_COMMIT_TIME);
            System.out.printf("    raw commits, %d connections  %,.0f/s%n", connections, commits);
            best = Math.max(best, commits);
        }
        return best;
    }
}
