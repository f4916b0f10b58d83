package com.rechain.dao.voting.casting.signed;

import com.rechain.dao.tally.chain.Address;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import com.rechain.dao.voting.casting.stored.BallotReads;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.Boxes;
import java.util.concurrent.CompletableFuture;
import java.time.Duration;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import com.rechain.dao.voting.support.Proposal;
import io.quarkus.test.junit.QuarkusTest;
import java.util.stream.Stream;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import com.rechain.dao.tally.chain.signature.TypedBallot;
import java.util.UUID;
import com.rechain.dao.voting.support.Votes;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import static org.assertj.core.api.Assertions.assertThat;
import com.rechain.dao.test.fake.FakeToken;

import com.rechain.dao.platform.domain.token.WalletSignatureApi;

/** A node that hangs holds no request beyond the deadline, and its late answer is not lost. */
@QuarkusTest
class SlowNodeIT {
    FakeUserService users;

    @Inject Votes votes;
    @Inject Boxes boxes;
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
        TypedBallot ballot = typed.of(cast, claimed.voter(), 1).join();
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
