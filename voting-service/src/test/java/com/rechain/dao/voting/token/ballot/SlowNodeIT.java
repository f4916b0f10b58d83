package com.rechain.dao.voting.token.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.token.WalletSignatureApi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.signature.TokenBallot;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.casting.stored.BallotReads;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node that hangs holds no request beyond the deadline, and its late answer is not lost. */
@QuarkusTest
class SlowNodeIT {
    FakeUserService users;

    @Inject Votes votes;
    @Inject BallotBoxes boxes;
    @Inject ElectorateReads electorate;
    @Inject BallotReads ballots;
    @Inject TypedBallots typed;

    @Test
    void checksEndAtTheDeadlineAreLimitedAndARetryUsesTheLateAnswer() throws Exception {
        FakeSpace space = users.aSpace();
        FakeToken token = users.aToken(space);
        String safe = FakeToken.anAddress();
        UUID voterId = token.hold(safe, 1);
        Box box =
                boxes.find(votes.open(Proposal.running(space.id()).ruledBy(token.rules())).id())
                        .orElseThrow();
        SubmittedBallot cast = Ballots.cast(box, voterId, 1, null, Instant.now());
        WalletSignature claimed = new WalletSignature(Address.of(safe), 1, "0x", null);
        TokenBallot ballot = typed.build(cast, claimed.voter(), 1).join();
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        AtomicLong calls = new AtomicLong();
        AtomicReference<Duration> deadline = new AtomicReference<>(Duration.ZERO);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ContractSignatureCheck check =
                    new ContractSignatureCheck(
                            boxes,
                            electorate,
                            ballots,
                            _ ->
                                    new WalletSignatureApi.ContractVerdict(
                                            answer.join(), calls.incrementAndGet()),
                            deadline::get,
                            thread);
            Supplier<SignatureOutcome> send =
                    () -> check.check(cast, claimed, ballot).toCompletableFuture().join();
            List<SignatureOutcome> late =
                    Stream.generate(send).limit(ContractSignatureCheck.MAX_RUNNING).toList();
            SignatureOutcome beyond = send.get();
            answer.complete(true);
            thread.submit(() -> deadline.set(Duration.ofMinutes(2))).get();

            assertThat(late).containsOnly(new SignatureOutcome.Unavailable());
            assertThat(beyond).isEqualTo(new SignatureOutcome.Busy());
            assertThat(send.get()).isEqualTo(new SignatureOutcome.Valid(claimed.acceptedAt(1)));
        }
    }
}
