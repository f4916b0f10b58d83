package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.sql.BatchStore;
import com.rechain.dao.voting.casting.writer.sql.CommitUnknownException;
import com.rechain.dao.voting.casting.writer.sql.FailureKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Writes batches and completes the response to each ballot. A failed batch is retried, then split
 * in halves until the failing ballot is isolated. If the outcome of a commit is unknown, it is
 * looked up.
 */
final class BatchWriter {
    private static final Logger LOG = Logger.getLogger(BatchWriter.class);
    private static final int MAX_ATTEMPTS = 3;
    private static final long PAUSE_MILLIS = 20;

    private final BatchStore store;
    private final WriterMetrics metrics;

    BatchWriter(BatchStore store, WriterMetrics metrics) {
        this.store = store;
        this.metrics = metrics;
    }

    /**
     * Writes ballots that were taken from the queue, and completes their responses.
     *
     * @return false if the primary is not available
     */
    boolean write(List<QueuedBallot> batch) {
        return write(batch, 1);
    }

    private boolean write(List<QueuedBallot> batch, int attempt) {
        long start = System.nanoTime();
        try {
            respond(batch, store.write(casts(batch)));
            metrics.recordCommit(System.nanoTime() - start);
            return true;
        } catch (CommitUnknownException e) {
            return resolve(batch, e);
        } catch (SQLException | RuntimeException e) {
            return recover(batch, attempt, e);
        }
    }

    private boolean recover(List<QueuedBallot> batch, int attempt, Exception failure) {
        return switch (FailureKind.of(failure)) {
            case UNAVAILABLE -> {
                LOG.debugf(
                        "The primary is not available; refused a batch: %s", failure.getMessage());
                complete(batch, new CastOutcome.Unavailable());
                yield false;
            }
            case CONFLICT ->
                    attempt < MAX_ATTEMPTS
                            ? write(batch, attempt + 1)
                            : writeInHalves(batch, failure, new CastOutcome.Overloaded());
            case DUPLICATE ->
                    attempt < MAX_ATTEMPTS
                            ? write(batch, attempt + 1)
                            : writeInHalves(batch, failure, new CastOutcome.Failed());
            case NOT_WRITABLE -> writeInHalves(batch, failure, new CastOutcome.Failed());
        };
    }

    /** Writes the first half first, so that the ballots of one voter keep their order. */
    private boolean writeInHalves(
            List<QueuedBallot> batch, Exception failure, CastOutcome outcomeIfAlone) {
        if (batch.size() == 1) {
            LOG.errorf(
                    failure,
                    "Failed to write a ballot on proposal %s; the voter gets an error",
                    batch.getFirst().cast().box().proposalId());
            complete(batch, outcomeIfAlone);
            return true;
        }
        int middle = batch.size() / 2;
        boolean first = writePart(batch.subList(0, middle));
        return writePart(batch.subList(middle, batch.size())) && first;
    }

    /** Retries only single ballots; a larger part is split at once, because others are waiting. */
    private boolean writePart(List<QueuedBallot> part) {
        return write(part, part.size() == 1 ? 1 : MAX_ATTEMPTS);
    }

    /** Looks up the outcome of a lost commit until the deadline of the last ballot has passed. */
    private boolean resolve(List<QueuedBallot> batch, CommitUnknownException unknown) {
        LOG.warnf(
                "Lost the connection during a commit; looking up whether the ballots were stored: %s",
                unknown.getMessage());
        while (batch.stream().anyMatch(cast -> !cast.isLate())) {
            try {
                Optional<BatchStore.CommittedBatch> written = store.findWritten(unknown.plan());
                if (written.isPresent()) {
                    respond(batch, written.get());
                    return true;
                }
                return write(batch, 1);
            } catch (SQLException | RuntimeException e) {
                LOG.debugf("Failed to look up a commit; will retry: %s", e.getMessage());
                pause();
            }
        }
        complete(batch, new CastOutcome.Unresolved());
        return false;
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<SubmittedBallot> casts(List<QueuedBallot> batch) {
        return batch.stream().map(QueuedBallot::cast).toList();
    }

    private static void respond(List<QueuedBallot> batch, BatchStore.CommittedBatch written) {
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).step().setAttribute("dao.batch.size", batch.size());
            batch.get(i).complete(new CastResponse(written.outcomes().get(i), written.freshness()));
        }
    }

    private static void complete(List<QueuedBallot> batch, CastOutcome outcome) {
        batch.forEach(cast -> cast.complete(outcome));
    }
}
