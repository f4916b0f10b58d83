package com.rechain.dao.voting.casting.writer.queue;

import java.time.Duration;

/**
 * Decides whether a ballot waits for others ("company") to share its transaction. It waits only
 * while ballots arrive often, and backs off if waiting has not produced larger batches, as with a
 * client that sends ballots one by one. Not thread-safe.
 */
final class Company {
    /** A batch of this size waits only while more ballots keep arriving. */
    static final int ENOUGH = 4;

    /** Ballots count as frequent if {@link #ENOUGH} of them were taken within this time. */
    private static final long OFTEN = Duration.ofMillis(500).toNanos();

    /** A batch with enough ballots stops waiting after a gap of this length. */
    private static final long GAP = Duration.ofMillis(5).toNanos();

    private static final long LONGEST_RUSH = Duration.ofMillis(30).toNanos();

    private static final int LONELY_WAITS = 4;
    private static final int FIRST_PAUSE = 8;
    private static final int LONGEST_PAUSE = 512;

    private final long[] takenAt = new long[ENOUGH];
    private long taken;
    private int lonely;
    private int pause;
    private int paused;

    /** Whether the first ballot of a batch should wait. */
    boolean isExpected(long now) {
        return paused == 0 && taken >= ENOUGH && now - takenAt[(int) (taken % ENOUGH)] < OFTEN;
    }

    /**
     * The nanoseconds that a batch waits for its next ballot.
     * @param age the nanoseconds since the batch began
     * @param patience the age up to which it may wait
     */
    static long nextWait(int ballots, long age, long patience) {
        return ballots < ENOUGH
                ? patience - age
                : Math.min(GAP, Math.min(patience, LONGEST_RUSH) - age);
    }

    /**
     * Records a batch, and updates the backoff.
     * @param hasWaited the result of {@link #isExpected} for this batch
     */
    void took(int ballots, boolean hasWaited, long now) {
        for (int i = 0; i < Math.min(ballots, ENOUGH); i++) {
            takenAt[(int) (taken++ % ENOUGH)] = now;
        }
        if (ballots > 1) {
            lonely = 0;
            pause = 0;
            paused = 0;
        } else if (!hasWaited) {
            paused = Math.max(0, paused - 1);
        } else if (++lonely >= LONELY_WAITS) {
            pause = Math.clamp(2L * pause, FIRST_PAUSE, LONGEST_PAUSE);
            paused = pause;
        }
    }
}
