package com.rechain.dao.voting.secret.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/**
 * Secret ballots that were received in time are counted, however long they wait for their check.
 */
@QuarkusTest
class LastBallotsIT {
    FakeUserService users;
    FakeProposalService proposals;
    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject ProofPool pool;
    @Inject SecretVoteCloseDelay last;
    @Inject VoteCloser closer;
    @Inject Primary primary;

    @Test
    void aBallotOfTheLastSecondWaitsBehindAFullBacklogAndTheCloseWaitsForIt() throws Exception {
        FakeSpace space = users.aSpace();
        VoterClient ada = VoterClient.of(space.aMember(1));
        Proposal proposal = votes.open(SecretFixture.secret(space, SystemName.BASIC, "{}"));
        String ballot = SecretFixture.encrypt(ada, proposal, List.of(1, 0, 0));
        UUID others = UUID.randomUUID();
        CompletableFuture<Boolean> checkersAreFree = new CompletableFuture<>();
        pool.tryReserve(others, 50_000, true);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                occupyCheckers(threads, checkersAreFree);
                assertThat(SecretFixture.put(ada, proposal, ballot).statusCode()).isEqualTo(429);

                clock.stopAt(proposal.endsAt().minusSeconds(1));
                Future<Response> answer =
                        threads.submit(() -> SecretFixture.put(ada, proposal, ballot));
                Votes.await(() -> isHeld(proposal));
                // Past the grace, which is all that a close waits for other ballots.
                clock.stopAt(proposal.endsAt().plusMillis(2_500));
                closer.closeDue();
                assertThat(state(proposal)).isEqualTo(BoxState.OPEN);
                checkersAreFree.complete(true);

                assertThat(answer.get().statusCode()).isEqualTo(201);
                clock.stopAt(proposal.endsAt().plusSeconds(10));
                Votes.await(() -> state(proposal) != BoxState.OPEN);
            } finally {
                checkersAreFree.complete(true);
                pool.release(others, 50_000);
                clock.run();
            }
        }
    }

    @Test
    void inAHallEveryBallotMayBeOneOfTheLast() throws Exception {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        UUID item = hall.motion("{\"secret\":\"belenios-3.3.0\"}");
        hall.checkIn(hall.chair);
        Proposal vote = hall.open(item);
        String ballot = SecretFixture.encrypt(hall.chair, vote, List.of(1, 0, 0));
        CompletableFuture<Boolean> checkersAreFree = new CompletableFuture<>();
        pool.tryReserve(item, 50_000, true);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                occupyCheckers(threads, checkersAreFree);
                Future<Response> answer =
                        threads.submit(() -> SecretFixture.put(hall.chair, vote, ballot));

                Votes.await(() -> isHeld(vote));

                checkersAreFree.complete(true);
                assertThat(answer.get().statusCode()).isEqualTo(201);
            } finally {
                checkersAreFree.complete(true);
                pool.release(item, 50_000);
            }
        }
    }

    private void occupyCheckers(ExecutorService threads, CompletableFuture<Boolean> until)
            throws InterruptedException {
        int checkers = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        CountDownLatch occupied = new CountDownLatch(checkers);
        for (int i = 0; i < checkers; i++) {
            threads.execute(() ->
                    pool.run(
                            Duration.ofHours(1),
                            () -> {
                                occupied.countDown();
                                return until.join();
                            }));
        }
        occupied.await();
    }

    private boolean isHeld(Proposal proposal) {
        last.hold();
        return primary.call(connection ->
                SecretElectionRows.isChecking(connection, proposal.id(), clock.instant()));
    }

    private BoxState state(Proposal proposal) {
        return primary.call(connection -> BoxRows.status(connection, proposal.id()))
                .orElseThrow()
                .state();
    }
}
