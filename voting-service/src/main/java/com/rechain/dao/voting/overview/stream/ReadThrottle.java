package com.rechain.dao.voting.overview.stream;

import java.time.Duration;

/**
 * Throttles the reads of a watched vote's tally. A change is read at once, but reads are at least a
 * pause apart, so that all changes in between share one. Without changes, the tally is refreshed at
 * a longer interval. Commit times are microseconds on the primary's clock. Thread-safe.
 */
final class ReadThrottle {
    private final long pause;
    private final long refresh;
    private boolean began;
    private boolean reading;
    private long beganAt;

    /** The latest read includes every commit up to this one. */
    private long included;

    /** The latest commit that was announced. */
    private long newest;

    /** The first announced commit that no read includes; 0 if there is none. */
    private long oldest;

    ReadThrottle(Duration pause, Duration refresh) {
        this.pause = pause.toNanos();
        this.refresh = refresh.toNanos();
    }

    /** Notes an announced change. Does nothing if the latest read includes it. */
    synchronized void recordChange(long commit) {
        if (commit > included) {
            newest = Math.max(newest, commit);
            oldest = oldest == 0 ? commit : Math.min(oldest, commit);
        }
    }

    /**
     * Starts a read if one is due at this {@link System#nanoTime}. If it returns true, call {@link
     * #endRead} or {@link #failRead} afterwards.
     */
    synchronized boolean tryBeginRead(long now) {
        long minInterval = oldest == 0 ? refresh : pause;
        if (reading || (began && now - beganAt < minInterval)) {
            return false;
        }
        began = true;
        reading = true;
        beganAt = now;
        return true;
    }

    /**
     * Notes that a read has ended and includes every commit up to {@code version}. Returns the
     * first announced commit that no read has included before; 0 if there is none.
     */
    synchronized long endRead(long version) {
        reading = false;
        included = Math.max(included, version);
        long shown = oldest <= included ? oldest : 0;
        if (shown != 0) {
            oldest = newest > included ? newest : 0;
        }
        return shown;
    }

    /** Records that a read has failed. The next one follows at the usual interval. */
    synchronized void failRead() {
        reading = false;
    }

    /** Whether no read is running or has begun within the last pause. */
    synchronized boolean isResting(long now) {
        return began && !reading && now - beganAt >= pause;
    }
}
