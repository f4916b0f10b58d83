package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.casting.writer.sql.BatchStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** A queue of ballots and the thread that writes them, batch by batch. */
final class BallotQueue {
    private static final Logger LOG = Logger.getLogger(BallotQueue.class);
    private static final long IDLE_MILLIS = 250;

    private final BlockingQueue<QueuedBallot> queue;
    private final BatchWriter writer;
    private final WriterMetrics metrics;
    private final BallotWriterConfig config;
    private final BatchWaitPolicy batchingPolicy = new BatchWaitPolicy();
    private final Thread thread;
    private volatile boolean stopping;

    BallotQueue(int number, BatchStore store, WriterMetrics metrics, BallotWriterConfig config) {
        this.queue = new ArrayBlockingQueue<>(config.queue());
        this.writer = new BatchWriter(store, metrics);
        this.metrics = metrics;
        this.config = config;
        this.thread = Thread.ofPlatform().name("ballot-writer-" + number).unstarted(this::run);
        metrics.watch(queue, number);
    }

    void start() {
        thread.start();
    }

    /** Adds a ballot; returns false if the queue is full or stopping. */
    boolean offer(QueuedBallot cast) {
        return !stopping && queue.offer(cast);
    }

    /** Refuses new ballots and waits until the queued ones are written. */
    void stop(Duration limit) throws InterruptedException {
        stopping = true;
        if (!thread.join(limit)) {
            LOG.warnf(
                    "Shutdown did not wait for %d queued ballots; their voters get a 503",
                    queue.size());
        }
    }

    private void run() {
        while (!stopping || !queue.isEmpty()) {
            try {
                writeNext();
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                LOG.error("Failed to process a batch of ballots; their voters get a 503", e);
            }
        }
    }

    private void writeNext() throws InterruptedException {
        QueuedBallot first = queue.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        if (first == null) {
            return;
        }
        List<QueuedBallot> batch = claimLive(collect(first));
        if (batch.isEmpty()) {
            return;
        }
        metrics.recordBatchSize(batch.size());
        if (!writer.write(batch)) {
            failQueued();
        }
    }

    private List<QueuedBallot> collect(QueuedBallot first) throws InterruptedException {
        List<QueuedBallot> batch = new ArrayList<>(config.batch());
        batch.add(first);
        long began = System.nanoTime();
        boolean waits = !stopping && batchingPolicy.shouldWait(began);
        long lingerNanos = config.linger().toNanos();
        long maxWaitNanos = waits ? config.companyWait().toNanos() - first.waitedNanos() : 0;
        queue.drainTo(batch, config.batch() - 1);
        while (batch.size() < config.batch()) {
            long age = System.nanoTime() - began;
            long wait =
                    Math.max(
                            lingerNanos - age,
                            BatchWaitPolicy.nextWait(batch.size(), age, maxWaitNanos));
            QueuedBallot next = queue.poll(wait, TimeUnit.NANOSECONDS);
            if (next == null) {
                break;
            }
            batch.add(next);
            queue.drainTo(batch, config.batch() - batch.size());
        }
        batchingPolicy.recordBatch(batch.size(), waits, System.nanoTime());
        return batch;
    }

    /**
     * Claims the ballots of a batch that have no response yet. A ballot whose deadline has passed
     * is dropped here, so it is certainly not written.
     */
    private List<QueuedBallot> claimLive(List<QueuedBallot> batch) {
        List<QueuedBallot> taken = new ArrayList<>(batch.size());
        for (QueuedBallot cast : batch) {
            metrics.recordQueueWait(cast.waitedNanos());
            if (cast.claim()) {
                if (cast.isLate()) {
                    cast.complete(new CastOutcome.Overloaded());
                } else {
                    cast.step().addEvent("taken from the queue");
                    taken.add(cast);
                }
            }
        }
        return taken;
    }

    /**
     * Fails all queued ballots at once when the primary is down, rather than at their deadlines.
     */
    private void failQueued() {
        List<QueuedBallot> queued = new ArrayList<>();
        queue.drainTo(queued);
        for (QueuedBallot cast : queued) {
            if (cast.claim()) {
                cast.complete(new CastOutcome.Unavailable());
            }
        }
    }
}
