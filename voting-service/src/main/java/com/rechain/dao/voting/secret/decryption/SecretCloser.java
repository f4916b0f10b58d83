package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.secret.election.SecretElection;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/**
 * Advances secret votes from their close to their result or cancellation. Each step is idempotent;
 * an instance claims a vote only to avoid duplicate work.
 */
@ApplicationScoped
public class SecretCloser {
    private static final Logger LOG = Logger.getLogger(SecretCloser.class);
    private static final Duration CLAIM_DURATION = Duration.ofMinutes(3);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final Primary primary;
    private final BallotBoxes boxes;
    private final TotalsDecryption totals;
    private final Outbox outbox;
    private final Invalidations invalidations;
    private final Clock clock;
    private final Counter failures;
    private final BooleanSupplier isDue;

    SecretCloser(
            Primary primary,
            BallotBoxes boxes,
            TotalsDecryption totals,
            Outbox outbox,
            Invalidations invalidations,
            Clock clock,
            MeterRegistry metrics,
            DueWork work) {
        isDue = work.watch("secret votes", SecretElectionRows::anyDue);
        this.primary = primary;
        this.boxes = boxes;
        this.totals = totals;
        this.outbox = outbox;
        this.invalidations = invalidations;
        this.clock = clock;
        failures = metrics.counter("dao.secret.closing.failures");
    }

    /** Runs on a worker thread, because it computes for seconds. */
    @Scheduled(
            identity = "decrypt the secret votes that have ended",
            every = "${dao.closing.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (isDue.getAsBoolean()) {
            advanceDue();
        }
    }

    /** Takes the next step of each vote that is due. */
    public void advanceDue() {
        for (UUID proposalId :
                primary.call(connection -> SecretElectionRows.due(connection, clock.instant()))) {
            Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
            Instant until = now.plus(CLAIM_DURATION);
            if (primary.call(
                    connection -> SecretElectionRows.claim(connection, proposalId, now, until))) {
                Instant next = tryToAdvance(proposalId, now);
                primary.call(connection ->
                        SecretElectionRows.release(connection, proposalId, until, next));
            }
        }
    }

    /** Runs the vote's next step; returns when it is due again. */
    private Instant tryToAdvance(UUID proposalId, Instant now) {
        Instant later = now.plus(RETRY_DELAY);
        try {
            BoxStatus status =
                    primary.call(connection -> BoxRows.status(connection, proposalId))
                            .orElseThrow();
            switch (status.state()) {
                case WAITING, OPEN, TALLYING -> {
                    return status.endsAt().isBefore(later) ? status.endsAt() : later;
                }
                case DECRYPTING ->
                        decryptOrGiveUp(boxes.find(proposalId).orElseThrow(), status, now);
                case CANCELED ->
                        primary.call(connection ->
                                SecretElectionRows.finishAndDeleteKeys(
                                        connection, proposalId, null));
                case AWAITING_PAPER, CLOSED, HELD -> {}
            }
        } catch (RuntimeException e) {
            failures.increment();
            LOG.errorf(
                    e,
                    "Failed to decrypt the secret vote on proposal %s; will retry in a minute",
                    proposalId);
        }
        return later;
    }

    private void decryptOrGiveUp(Box box, BoxStatus status, Instant now) {
        SecretElection stored =
                primary.call(connection -> SecretElectionRows.find(connection, box.proposalId()))
                        .orElseThrow();
        // A restore deletes the keys of a vote that may have been decrypted since the backup.
        if (primary.call(connection -> SecretElectionRows.sealedKeys(connection, box.proposalId()))
                .isEmpty()) {
            cancel(box, BoxCancellation.Failure.RESTORED);
            return;
        }
        // Cancel only for missing trustees. A failure on our side throws, and is retried instead.
        if (!totals.decrypt(box, status, stored) && now.isAfter(stored.openBy(status.endsAt()))) {
            cancel(box, BoxCancellation.Failure.NOT_OPENED);
        }
    }

    /** Cancels the vote, unless it has got a result meanwhile. */
    private void cancel(Box box, BoxCancellation.Failure reason) {
        primary.transact(connection -> {
            invalidations.afterCommit(List.of(VoteChanges.tag(box.proposalId())));
            return BoxCancellation.fail(connection, outbox, box, reason)
                    ? SecretElectionRows.finishAndDeleteKeys(connection, box.proposalId(), null)
                    : 0;
        });
    }
}
