package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * One vote under one fault.
 *
 * @param checkpoint the log's checkpoint from before the fault
 * @param recovery time from the end of the fault to the last failed request; empty if requests
 *     never stopped failing
 */
record ChaosRound(
        Fault fault,
        UUID proposal,
        Instant endsAt,
        ChaosVoters voters,
        String checkpoint,
        Optional<Duration> recovery) {
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    /** The settings that all rounds of a run share. */
    record Plan(long seed, Duration length, int rate) {}

    static ChaosRound run(
            Fault fault,
            Plan plan,
            ChaosTestbed testbed,
            LoadTestSpace space,
            List<SignedIn> members)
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
            Map<String, Object> draft = space.draft("A vote under " + fault);
            draft.put("endsAt", endsAt.toString());
            UUID proposal = space.openProposals(1, _ -> space.owner(), _ -> draft).getFirst();
            try (ChaosVoters voters = new ChaosVoters(anonymous, proposal, plan.rate())) {
                voters.start(members, random);
                voters.awaitCalm(Instant.now().plus(WARM_UP));
                String checkpoint =
                        anonymous.withAttempts(30).get("/log/checkpoint").orFail().body();
                Thread.sleep(random.nextInt(1_000));
                voters.countErrorsFromNow();
                fault.inject(testbed, plan.length(), random.split());
                Optional<Duration> recovery = voters.awaitCalm(endsAt);
                return new ChaosRound(fault, proposal, endsAt, voters, checkpoint, recovery);
            }
        }
    }
}
