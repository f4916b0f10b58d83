package com.rechain.dao.perf.bench.suite.vote;

import com.rechain.dao.perf.bench.trial.BallotRequests;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.time.Duration;
import java.util.List;

/**
 * Ballot requests that the platform is warmed up for, and the search for their top rate.
 *
 * @param rate the rate of the steady load, and the start of the search
 */
record WarmedUpBallots(BenchmarkRun trial, BallotRequests ballots, int rate, MaxRateSearch search) {
    private static final double MAX_MILLIS = 100;
    private static final Duration LOAD_TIME = Duration.ofSeconds(6);

    /** Warms up with rising rates, because a cold service would be overloaded at once. */
    static WarmedUpBallots prepare(
            BenchmarkRun trial, int members, int proposals, int rate, List<Integer> warmUp) {
        LoadTestSpace space = trial.createSpace();
        BallotRequests ballots =
                new BallotRequests(space.registerMembers(members), space.openProposals(proposals));
        for (int cold : warmUp.subList(0, warmUp.size() - 1)) {
            trial.load("warm-up", cold, LOAD_TIME, ballots::next);
        }
        trial.warmUp(warmUp.getLast(), LOAD_TIME, ballots::next);
        MaxRateSearch search =
                new MaxRateSearch(
                        trial,
                        "votes",
                        trial.platform().gateway(),
                        rate,
                        MAX_MILLIS,
                        ballots::next);
        return new WarmedUpBallots(trial, ballots, rate, search);
    }

    MeasuredLoad runSteadyLoad() {
        return trial.load("votes", rate, LOAD_TIME, ballots::next);
    }
}
