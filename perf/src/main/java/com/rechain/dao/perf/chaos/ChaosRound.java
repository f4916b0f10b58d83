package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.chaos.ChaosVote.FaultPeriod;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One vote of each kind, side by side under one fault.
 *
 * @param endsAt the end of the votes that no chair closes
 * @param checkpoint the log's checkpoint from before the fault
 */
record ChaosRound(Fault fault, Instant endsAt, String checkpoint, List<Load> loads) {
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    /** The settings that all rounds of a run share. */
    record Plan(long seed, Duration length, int rate) {}

    /**
     * The load on one of the votes.
     *
     * @param recovery time from the end of the fault to the last failed request; empty if requests
     *     never stopped failing
     */
    record Load(ChaosVoters voters, Optional<Duration> recovery) {}

    static ChaosRound run(Fault fault, Plan plan, ChaosTestbed testbed, ChaosSpaces spaces)
            throws Exception {
        SplittableRandom random = new SplittableRandom(plan.seed() * 100 + fault.ordinal());
        ApiClient anonymous = testbed.platform().anonymous();
        try (AutoCloseable _ = fault.prepare(testbed)) {
            Instant endsAt =
                    Instant.now()
                            .truncatedTo(ChronoUnit.SECONDS)
                            .plus(WARM_UP)
                            .plus(plan.length())
                            .plus(fault.recoveryAllowance());
            List<ChaosVoters> all =
                    spaces.openVotes("A vote under " + fault, endsAt).stream()
                            .map(vote -> new ChaosVoters(vote, anonymous))
                            .toList();
            try (AutoCloseable _ = () -> Parallel.forEach(all, ChaosVoters::stop)) {
                all.forEach(voters -> voters.start((double) plan.rate() / all.size(), random));
                awaitCalm(all, Instant.now().plus(WARM_UP));
                String checkpoint =
                        anonymous.withAttempts(30).get("/log/checkpoint").orFail().body();
                Instant start = Instant.now().plusMillis(random.nextInt(1_000));
                leadUpTo(new FaultPeriod(start, plan.length(), endsAt), all, random);
                fault.inject(testbed, plan.length(), random.split());
                return new ChaosRound(fault, endsAt, checkpoint, awaitCalm(all, endsAt));
            }
        }
    }

    /** Tells the votes of the coming fault, and waits for its start. */
    private static void leadUpTo(FaultPeriod fault, List<ChaosVoters> all, SplittableRandom random)
            throws InterruptedException {
        all.forEach(voters -> voters.vote().accompany(fault, voters.requests(), random.split()));
        Thread.sleep(Duration.between(Instant.now(), fault.start()));
        all.forEach(voters -> voters.requests().countErrorsFromNow());
    }

    private static List<Load> awaitCalm(List<ChaosVoters> all, Instant latest) {
        return Parallel.map(all, voters -> new Load(voters, voters.requests().awaitCalm(latest)));
    }
}
