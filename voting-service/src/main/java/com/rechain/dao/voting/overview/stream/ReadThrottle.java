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
    private boolean hasEverRead;
    private boolean reading;
    private long lastReadNanos;

    /** The latest read includes every commit up to this one. */
    private long includedCommit;

    /** The latest commit that was announced. */
    private long newestCommit;

    /** The first announced commit that no read includes; 0 if there is none. */
    private long oldestUnreadCommit;

    ReadThrottle(Duration pause, Duration refresh) {
        this.pause = pause.toNanos();
        this.refresh = refresh.toNanos();
    }

    /** Notes an announced change. Does nothing if the latest read includes it. */
    synchronized void recordChange(long commit) {
        if (commit > includedCommit) {
            newestCommit = Math.max(newestCommit, commit);
            oldestUnreadCommit =
                    oldestUnreadCommit == 0 ? commit : Math.min(oldestUnreadCommit, commit);
        }
    }

    /**
     * Starts a read if one is due at this {@link System#nanoTime}. If it returns true, call {@link
     * #endRead} or {@link #failRead} afterwards.
     */
    synchronized boolean tryBeginRead(long now) {
        long minInterval = oldestUnreadCommit == 0 ? refresh : pause;
        if (reading || (hasEverRead && now - lastReadNanos < minInterval)) {
            return false;
        }
        hasEverRead = true;
        reading = true;
        lastReadNanos = now;
        return true;
    }

    /**
     * Notes that a read has ended and includes every commit up to {@code version}. Returns the
     * first announced commit that no read has included before; 0 if there is none.
     */
    synchronized long endRead(long version) {
        reading = false;
        includedCommit = Math.max(includedCommit, version);
        long shown = oldestUnreadCommit <= includedCommit ? oldestUnreadCommit : 0;
        if (shown != 0) {
            oldestUnreadCommit = newestCommit > includedCommit ? newestCommit : 0;
        }
        return shown;
    }

    /** Records that a read has failed. The next one follows at the usual interval. */
    synchronized void failRead() {
        reading = false;
    }

    /** Whether no read is running or has begun within the last pause. */
    synchronized boolean isResting(long now) {
        return hasEverRead && !reading && now - lastReadNanos >= pause;
    }
}
