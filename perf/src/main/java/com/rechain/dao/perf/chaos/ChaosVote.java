package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * An open vote of one round, with everything that differs between the kinds of votes. The defaults
 * describe an ordinary vote.
 */
interface ChaosVote {
    /** Whether the platform must accept a voter's ballots. */
    enum Admission {
        ADMITTED,
        /** The voter's ballots must be refused. */
        REFUSED,
        /** Either could be right, so the voter does not vote yet. */
        PENDING
    }

    /**
     * When a fault strikes.
     *
     * @param deadline by then, requests must succeed again
     */
    record FaultPeriod(Instant start, Duration length, Instant deadline) {}

    /** The name of the kind in the report. */
    String kind();

    UUID proposal();

    List<SignedIn> voters();

    default String path() {
        return "/api/v1/proposals/" + proposal();
    }

    default Admission admission(SignedIn voter) {
        return Admission.ADMITTED;
    }

    /** Sends a ballot. Sending the same one again must not store it twice. */
    default Reply cast(SignedIn voter, BallotAttempt ballot, int attempts) {
        ApiClient client = voter.api().with("Idempotency-Key", ballot.key()).withAttempts(attempts);
        return client.put(
                path() + "/ballot", Map.of("choice", ballot.choice(), "reason", ballot.key()));
    }

    /** Whether a voter must know the outcome of a ballot before casting the next one. */
    default boolean isSequential() {
        return false;
    }

    /** Starts the requests that run beside the ballots during the fault. Does not block. */
    default void accompany(FaultPeriod fault, RequestRecorder requests, SplittableRandom random) {}

    /** Ends the vote after the voters have stopped, unless it ends by itself. */
    default void end(RequestRecorder requests) {}

    /** Whether the voters get a notification of the result. */
    default boolean announcesResult() {
        return true;
    }

    /** Makes the archive available once the vote has a result. Returns the problems it finds. */
    default List<String> finish(ChaosTestbed testbed) {
        return List.of();
    }

    /** The arguments of {@code ./dao verify} for this vote. */
    default List<String> verifierArguments(ChaosTestbed testbed) {
        return List.of(testbed.url("/p/" + proposal()));
    }
}
