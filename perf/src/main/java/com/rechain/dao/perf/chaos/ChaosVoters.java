package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.chaos.ChaosVote.Admission;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The voters of one vote, who vote, change votes, repeat requests and read; records each answer.
 */
final class ChaosVoters {
    private static final int NO_SUCH_CHOICE = 9;
    private static final int RESOLVING_ATTEMPTS = 30;
    private static final int TOO_MANY_REQUESTS = 429;

    private final ChaosVote vote;
    private final ApiClient anonymous;
    private final RequestRecorder requests = new RequestRecorder();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, SignedIn> voters = new ConcurrentHashMap<>();
    private final Map<String, BallotAttempt> ballots = new ConcurrentHashMap<>();
    private final CountDownLatch stopped = new CountDownLatch(1);

    ChaosVoters(ChaosVote vote, ApiClient anonymous) {
        this.vote = vote;
        this.anonymous = anonymous;
    }

    /** Starts voting, with at most {@code rate} ballots a second. */
    void start(double rate, SplittableRandom random) {
        int longestPause = (int) (2_000 * vote.voters().size() / rate);
        for (SignedIn voter : vote.voters()) {
            SplittableRandom own = random.split();
            voters.put(voter.id().toString(), voter);
            threads.execute(() -> keepVoting(voter, own, longestPause));
        }
    }

    private void keepVoting(SignedIn voter, SplittableRandom random, int longestPause) {
        try {
            BallotAttempt last = null;
            while (!stopped.await(random.nextInt(longestPause), TimeUnit.MILLISECONDS)) {
                if (vote.admission(voter) == Admission.PENDING) {
                    continue;
                }
                if (last == null || !last.unknown() || !vote.isSequential()) {
                    last = newBallot(voter, random);
                }
                last = cast(last, 1);
                switch (random.nextInt(8)) {
                    case 0 -> last = cast(last, 1);
                    case 1 -> readOwn(last);
                    case 2 -> requests.send(() -> anonymous.get(vote.path() + "/tally"));
                    default -> {}
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            requests.addProblem("a voter has stopped: " + e);
        }
    }

    private static BallotAttempt newBallot(SignedIn voter, SplittableRandom random) {
        int choice = random.nextInt(20) == 0 ? NO_SUCH_CHOICE : 1 + random.nextInt(3);
        return new BallotAttempt(
                voter.id().toString(), UUID.randomUUID().toString(), choice, 0, null);
    }

    /** Sends or resends a ballot, and checks that an acknowledged ballot keeps its receipt. */
    private BallotAttempt cast(BallotAttempt before, int attempts) {
        Optional<Reply> reply = requests.send(() -> vote.cast(voterOf(before), before, attempts));
        BallotAttempt after =
                new BallotAttempt(
                        before.voter(),
                        before.key(),
                        before.choice(),
                        reply.map(Reply::status).orElse(0),
                        reply.filter(Reply::succeeded).map(Reply::body).orElse(null));
        if (before.acknowledged()
                && !after.unknown()
                && !Objects.equals(before.receipt(), after.receipt())) {
            requests.addProblem(
                    "ballot %s got another receipt when it was sent again".formatted(after.key()));
        }
        reply.ifPresent(answer -> checkDecision(after, answer));
        if (after.acknowledged()) {
            requests.countAcknowledgedBallot();
        }
        return ballots.merge(
                after.key(), after, (first, second) -> first.unknown() ? second : first);
    }

    /**
     * Checks that the platform accepts no ballot that it must refuse, and refuses a valid one only
     * because it is busy or the vote has ended.
     */
    private void checkDecision(BallotAttempt ballot, Reply reply) {
        boolean isValid =
                ballot.choice() != NO_SUCH_CHOICE
                        && vote.admission(voterOf(ballot)) == Admission.ADMITTED;
        if (ballot.acknowledged() && !isValid) {
            requests.addProblem("ballot %s is invalid but was accepted".formatted(ballot.key()));
        } else if (ballot.refused()
                && isValid
                && reply.status() != TOO_MANY_REQUESTS
                && !reply.text("code").equals("state-conflict")) {
            requests.addProblem(
                    "ballot %s is valid but was refused: %s".formatted(ballot.key(), reply.body()));
        }
    }

    /**
     * Checks that a voter reads the ballot just cast. The only exception is an earlier ballot with
     * an unknown outcome, which may have been stored later.
     */
    private void readOwn(BallotAttempt cast) {
        if (cast.acknowledged()) {
            requests.send(() -> voterOf(cast).api().withAttempts(1).get(vote.path() + "/ballot"))
                    .filter(reply -> reply.status() < 500)
                    .map(reply -> reply.text("reason"))
                    .filter(key ->
                            !key.equals(cast.key())
                                    && !(ballots.get(key) instanceof BallotAttempt other
                                            && other.unknown()))
                    .ifPresent(key ->
                            requests.addProblem(
                                    "after ballot %s, its voter read \"%s\""
                                            .formatted(cast.key(), key)));
        }
    }

    private SignedIn voterOf(BallotAttempt ballot) {
        return Objects.requireNonNull(voters.get(ballot.voter()));
    }

    /** Stops voting, resends each ballot with an unknown outcome, and ends the vote. */
    void stop() {
        stopped.countDown();
        threads.close();
        for (BallotAttempt ballot : ballots()) {
            // If one gets no answer, the platform is down, and the run has failed.
            if (ballot.unknown() && cast(ballot, RESOLVING_ATTEMPTS).unknown()) {
                break;
            }
        }
        vote.end(requests);
    }

    ChaosVote vote() {
        return vote;
    }

    List<BallotAttempt> ballots() {
        return List.copyOf(ballots.values());
    }

    RequestRecorder requests() {
        return requests;
    }
}
