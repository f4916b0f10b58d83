package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.secret.election.SecretBallotRows;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/** Checks an encrypted ballot: the cheap checks first, then its proofs. */
@Startup
@ApplicationScoped
public class SecretBallotCheck {
    private final FalseProofLimit falseProofs = new FalseProofLimit(Ticker.systemTicker());
    private final Map<BallotIdentity, CompletableFuture<CheckOutcome>> running =
            new ConcurrentHashMap<>();
    private final ProofPool pool;
    private final Credentials credentials;
    private final BallotBoxes boxes;
    private final PrimaryFirstReads reads;
    private final ExecutorService virtualThreads;
    private final MeterRegistry metrics;
    private final SecretVoteCloseDelay lastBallots;

    SecretBallotCheck(
            ProofPool pool,
            Credentials credentials,
            BallotBoxes boxes,
            PrimaryFirstReads reads,
            @VirtualThreads ExecutorService virtualThreads,
            MeterRegistry metrics,
            SecretVoteCloseDelay lastBallots) {
        this.lastBallots = lastBallots;
        this.pool = pool;
        this.credentials = credentials;
        this.boxes = boxes;
        this.reads = reads;
        this.virtualThreads = virtualThreads;
        this.metrics = metrics;
        Stream.of(CheckOutcome.class.getPermittedSubclasses()).forEach(this::counter);
    }

    /** Makes the checkers yield the processors to non-secret ballots for a moment. */
    public void noteOpenBallot() {
        pool.noteOpenBallot();
    }

    private record BallotIdentity(BallotKey voter, String choice) {}

    /** Checks a ballot. A duplicate that arrives meanwhile shares the first check. Never blocks. */
    public CompletionStage<CheckOutcome> check(SubmittedBallot cast, String text) {
        BallotIdentity sent = new BallotIdentity(cast.key(), cast.choice());
        CompletableFuture<CheckOutcome> outcome =
                running.computeIfAbsent(sent, _ -> begin(cast, text));
        outcome.whenComplete((_, _) -> running.remove(sent, outcome));
        return outcome.copy();
    }

    private CompletableFuture<CheckOutcome> begin(SubmittedBallot cast, String text) {
        Instant earliestEnd = cast.box().kind().earliestEnd(cast.box().scheduledEnd());
        boolean isLastChance =
                !cast.receivedAt().plus(ProofCheckThrottle.LAST_MINUTE).isBefore(earliestEnd);
        int answers = (int) SecretLimits.answers(cast.box().rules(), cast.box().choices().size());
        CompletableFuture<CheckOutcome> outcome =
                falseProofs.tryAdmit(cast.voterId())
                                && pool.tryReserve(cast.voterId(), answers, isLastChance)
                        ? CompletableFuture.supplyAsync(() -> examine(cast, text), virtualThreads)
                                .whenComplete((_, _) -> pool.release(cast.voterId(), answers))
                        : CompletableFuture.completedFuture(new CheckOutcome.Busy());
        return outcome.thenApply(this::recordOutcome);
    }

    private CheckOutcome examine(SubmittedBallot cast, String text) {
        return switch (reads.read(
                connection ->
                        SecretBallotRows.seen(
                                connection,
                                cast.box().proposalId(),
                                cast.voterId(),
                                cast.choice()))) {
            // A retry: the writer returns its receipt, even after the close.
            case CURRENT -> new CheckOutcome.Valid();
            case REPLACED ->
                    invalid(
                            "replaced-ballot",
                            "You have replaced this ballot. To choose the same again, encrypt it anew.");
            case NEVER -> examineNew(cast, text);
        };
    }

    private CheckOutcome examineNew(SubmittedBallot cast, String text) {
        UUID proposalId = cast.box().proposalId();
        BoxStatus status = boxes.status(proposalId).orElseThrow();
        if (status.phaseAt(cast.receivedAt()) != Phase.ACTIVE) {
            return new CheckOutcome.Refused(CastOutcome.NotOpen.at(cast.receivedAt(), status));
        }
        Election election = credentials.election(proposalId).orElseThrow();
        Duration untilEnd = Duration.between(cast.receivedAt(), status.endsAt());
        // A chair may bring the end forward while the ballot waits.
        Instant earliestEnd = cast.box().rules().chairEnds() ? cast.receivedAt() : status.endsAt();
        return credentials
                .publicCredential(cast.box(), cast.voterId())
                .map(own ->
                        lastBallots.whileChecking(
                                proposalId,
                                earliestEnd,
                                () ->
                                        pool.run(
                                                untilEnd,
                                                () -> prove(election, cast.voterId(), own, text))))
                .orElseGet(() -> new CheckOutcome.Refused(new CastOutcome.NotEligible()));
    }

    private CheckOutcome prove(Election election, UUID voterId, String credential, String text) {
        try {
            if (!EncryptedBallot.credentialOf(text).equals(credential)) {
                return invalid(
                        "own-credential",
                        "The ballot is not signed with your credential for this vote.");
            }
            EncryptedBallot.check(election, text);
            return new CheckOutcome.Valid();
        } catch (BrokenException e) {
            falseProofs.recordFalseProof(voterId);
            return invalid("proof", "The encrypted ballot is not valid: " + e.getMessage() + ".");
        }
    }

    private CheckOutcome recordOutcome(CheckOutcome outcome) {
        counter(outcome.getClass()).increment();
        return outcome;
    }

    private Counter counter(Class<?> outcome) {
        return metrics.counter(
                "dao.secret.ballots", "outcome", outcome.getSimpleName().toLowerCase(Locale.ROOT));
    }

    private static CheckOutcome invalid(String rule, String message) {
        return new CheckOutcome.Invalid(new Fault("encrypted", rule, message));
    }
}
