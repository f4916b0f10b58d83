package com.rechain.dao.voting.casting.writer.queue;

import java.time.Duration;

/**
 * Decides whether a ballot waits for others to share its transaction. It waits only while ballots
 * arrive often, and backs off if waiting has not produced larger batches, as with a client that
 * sends ballots one by one. Not thread-safe.
 */
final class BatchWaitPolicy {
    /** A batch of this size waits only while more ballots keep arriving. */
    static final int TARGET_BATCH_SIZE = 4;

    /**
     * Ballots count as frequent if {@link #TARGET_BATCH_SIZE} of them were taken within this time.
     */
    private static final long FREQUENCY_WINDOW_NANOS = Duration.ofMillis(500).toNanos();

    /** A batch with enough ballots stops waiting after a gap of this length. */
    private static final long GAP_NANOS = Duration.ofMillis(5).toNanos();

    private static final long MAX_BURST_WAIT_NANOS = Duration.ofMillis(30).toNanos();

    private static final int MAX_FUTILE_WAITS = 4;
    private static final int MIN_BACKOFF_BATCHES = 8;
    private static final int MAX_BACKOFF_BATCHES = 512;

    private final long[] recentBallotNanos = new long[TARGET_BATCH_SIZE];
    private long ballotsSeen;
    private int futileWaits;
    private int backoffBatches;
    private int batchesToSkip;

    /** Whether the first ballot of a batch should wait. */
    boolean shouldWait(long now) {
        return batchesToSkip == 0
                && ballotsSeen >= TARGET_BATCH_SIZE
                && now - recentBallotNanos[(int) (ballotsSeen % TARGET_BATCH_SIZE)]
                        < FREQUENCY_WINDOW_NANOS;
    }

    /**
     * The nanoseconds that a batch waits for its next ballot.
     *
     * @param age the nanoseconds since the batch began
     * @param maxAge the age up to which it may wait
     */
    static long nextWait(int ballots, long age, long maxAge) {
        return ballots < TARGET_BATCH_SIZE
                ? maxAge - age
                : Math.min(GAP_NANOS, Math.min(maxAge, MAX_BURST_WAIT_NANOS) - age);
    }

    /**
     * Records a batch, and updates the backoff.
     *
     * @param hasWaited the result of {@link #shouldWait} for this batch
     */
    void recordBatch(int ballots, boolean hasWaited, long now) {
        for (int i = 0; i < Math.min(ballots, TARGET_BATCH_SIZE); i++) {
            recentBallotNanos[(int) (ballotsSeen++ % TARGET_BATCH_SIZE)] = now;
        }
        if (ballots > 1) {
            futileWaits = 0;
            backoffBatches = 0;
            batchesToSkip = 0;
        } else if (!hasWaited) {
            batchesToSkip = Math.max(0, batchesToSkip - 1);
        } else if (++futileWaits >= MAX_FUTILE_WAITS) {
            backoffBatches =
                    Math.clamp(2L * backoffBatches, MIN_BACKOFF_BATCHES, MAX_BACKOFF_BATCHES);
            batchesToSkip = backoffBatches;
        }
    }
}
