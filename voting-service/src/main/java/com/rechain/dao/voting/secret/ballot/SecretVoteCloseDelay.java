package com.rechain.dao.voting.secret.ballot;

import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Keeps a secret vote from closing while this instance still checks ballots that came in time. */
@ApplicationScoped
class SecretVoteCloseDelay {
    private static final Logger LOG = Logger.getLogger(SecretVoteCloseDelay.class);

    /** The hold begins this long before the end, so that one late scheduler run does no harm. */
    private static final Duration HOLD_BEFORE_END = Duration.ofSeconds(2);

    private static final Duration HOLD = Duration.ofSeconds(4);

    private final Map<UUID, PendingChecks> waiting = new ConcurrentHashMap<>();
    private final Primary primary;
    private final InstanceActivity activity;
    private final Clock clock;

    private record PendingChecks(Instant endsAt, int ballots) {}

    SecretVoteCloseDelay(Primary primary, InstanceActivity activity, Clock clock) {
        this.primary = primary;
        this.activity = activity;
        this.clock = clock;
    }

    /** Runs the check of a ballot whose vote ends at {@code endsAt}. */
    <T> T whileChecking(UUID proposalId, Instant endsAt, Supplier<T> check) {
        waiting.merge(
                proposalId,
                new PendingChecks(endsAt, 1),
                (before, _) -> new PendingChecks(endsAt, before.ballots() + 1));
        try {
            return check.get();
        } finally {
            waiting.computeIfPresent(
                    proposalId,
                    (_, before) ->
                            before.ballots() == 1
                                    ? null
                                    : new PendingChecks(before.endsAt(), before.ballots() - 1));
        }
    }

    @Scheduled(
            identity = "keep boxes open for ballots in time",
            every = "1s",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void hold() {
        waiting.forEach((proposalId, ballots) -> {
            // Keep the scheduler at full rate; an idle instance would skip runs.
            activity.recordUse();
            Instant now = clock.instant();
            if (now.plus(HOLD_BEFORE_END).isAfter(ballots.endsAt())) {
                hold(proposalId, now.plus(HOLD));
            }
        });
    }

    /** Only logs a failure, so that one broken shard does not let the other boxes close. */
    private void hold(UUID proposalId, Instant until) {
        try {
            primary.call(
                    connection -> SecretElectionRows.delayClosing(connection, proposalId, until));
        } catch (RuntimeException e) {
            RetryLog.failedTo("keep the box of " + proposalId + " open", LOG, e);
        }
    }
}
