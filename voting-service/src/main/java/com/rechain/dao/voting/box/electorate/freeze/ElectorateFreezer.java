package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.token.WaitingFor;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.time.ExponentialBackoff;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation.Failure;
import com.rechain.dao.voting.box.BoxPublished;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeaseLostException;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeaseRows;
import com.rechain.dao.voting.box.electorate.freeze.source.MemberWeights;
import com.rechain.dao.voting.box.electorate.freeze.source.WeightSource;
import com.rechain.dao.voting.box.electorate.freeze.source.WeightSource.Recovery;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import com.rechain.dao.voting.box.kind.StepByVoteKind;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Freezes electorates (stores who may vote with what weight) when votes start. If that fails, it
 * retries or cancels the vote. Any number of instances may run this at once, because only the
 * holder of the lease can write.
 */
@ApplicationScoped
public class ElectorateFreezer {
    private static final Logger LOG = Logger.getLogger(ElectorateFreezer.class);

    private final Primary primary;
    private final StepByVoteKind<WeightSource> sources;
    private final BallotBoxes boxes;
    private final ElectorateWriter.Context writerContext;
    private final ElectorateConfig config;
    private final ExponentialBackoff backoff;
    private final MeterRegistry metrics;
    private final Clock clock;
    private final Invalidations invalidations;

    ElectorateFreezer(
            Primary primary,
            Instance<WeightSource> sources,
            MemberWeights members,
            BallotBoxes boxes,
            Outbox outbox,
            SecretVoteSetup elections,
            ElectorateConfig config,
            MeterRegistry metrics,
            Clock clock,
            Invalidations invalidations) {
        this.invalidations = invalidations;
        this.primary = primary;
        this.sources = new StepByVoteKind<>(sources, members);
        this.boxes = boxes;
        this.writerContext =
                new ElectorateWriter.Context(primary, outbox, elections, config, clock);
        this.config = config;
        this.backoff = new ExponentialBackoff(config.firstPause(), config.longestPause());
        this.metrics = metrics;
        this.clock = clock;
        // Register the counter at zero, or an alert on its increase would miss the first count.
        metrics.counter("dao.electorates", "outcome", "canceled");
    }

    /** Tries to freeze the most overdue electorates; returns whether more may be due. */
    public boolean freezeSome(FreezeQueue lane) {
        List<FreezeLease> due =
                primary.call(connection -> LeaseRows.due(connection, lane, clock.instant()));
        for (FreezeLease lease : due) {
            if (takeLease(lease)) {
                attempt(lease);
            }
        }
        return due.size() == LeaseRows.BATCH_SIZE;
    }

    /** Tries to freeze the electorate of a new box, unless that has been tried before. */
    public void freezeNew(BoxPublished published) {
        Box box = published.box();
        FreezeLease lease =
                new FreezeLease(
                        box.proposalId(),
                        box.spaceId(),
                        Ids.next(),
                        box.startsAt(),
                        1,
                        published.weightDecimals());
        if (takeLease(lease)) {
            boxes.addToCache(box);
            attempt(lease);
        }
    }

    private boolean takeLease(FreezeLease lease) {
        Instant now = clock.instant();
        return primary.call(
                connection -> LeaseRows.take(connection, lease, now, now.plus(config.lease())));
    }

    private void attempt(FreezeLease lease) {
        try {
            Box box = box(lease);
            WeightSource weights = sources.of(box.kind());
            weights.missedDeadline(box, clock.instant())
                    .ifPresentOrElse(
                            failure -> cancel(lease, box, failure),
                            () -> freeze(lease, box, weights));
        } catch (LeaseLostException e) {
            LOG.warn(e.getMessage());
            countOutcome("lost");
        } catch (RuntimeException e) {
            logFailure(lease, e);
            releaseLease(lease, backoff.after(lease.attempts()), null);
        }
    }

    private void freeze(FreezeLease lease, Box box, WeightSource weights) {
        try {
            new ElectorateWriter(lease, box, writerContext)
                    .freeze(weights)
                    .ifPresentOrElse(
                            failure -> cancel(lease, box, failure),
                            () -> announceChange(box, "frozen"));
        } catch (LeaseLostException e) {
            throw e;
        } catch (RuntimeException e) {
            switch (weights.recover(box, e, clock.instant())) {
                case Recovery.Cancel(Failure failure) -> cancel(lease, box, failure);
                case Recovery.Wait(Duration delay, WaitingFor reason) -> {
                    countOutcome("waiting");
                    releaseLease(lease, delay, reason);
                }
                case Recovery.Retry(Duration delay, WaitingFor reason) -> {
                    logFailure(lease, e);
                    releaseLease(lease, delay, reason);
                }
            }
        }
    }

    private void cancel(FreezeLease lease, Box box, Failure failure) {
        new ElectorateWriter(lease, box, writerContext).cancel(failure);
        LOG.warnf(
                "The vote on proposal %s is canceled before it opens: %s",
                box.proposalId(), failure);
        announceChange(box, "canceled");
    }

    private void releaseLease(FreezeLease lease, Duration wait, @Nullable WaitingFor reason) {
        Instant next = clock.instant().plus(wait);
        primary.call(connection -> LeaseRows.release(connection, lease, next, reason));
    }

    private Box box(FreezeLease lease) {
        return boxes.find(lease.proposalId())
                .orElseThrow(() ->
                        new IllegalStateException("the proposal has an electorate but no box"));
    }

    private void announceChange(Box box, String outcome) {
        invalidations.now(List.of(VoteChanges.tag(box.proposalId())));
        countOutcome(outcome);
    }

    private void logFailure(FreezeLease lease, RuntimeException cause) {
        LOG.logf(
                RetryLog.levelOfOutage(),
                "Failed to freeze the electorate of proposal %s; will retry: %s",
                lease.proposalId(),
                cause.toString());
        countOutcome("failed");
    }

    private void countOutcome(String outcome) {
        metrics.counter("dao.electorates", "outcome", outcome).increment();
    }
}
