package com.rechain.dao.voting.meeting.stream;

import java.time.Duration;

/**
 * Decides when a watched meeting is read. A move of the meeting is sent at once; counts are at
 * least a pause apart. Times are by {@link System#nanoTime}.
 */
final class FloorPace {
    /** The time between two looks while announcements may be missed. */
    static final Duration POLL = Duration.ofMillis(500);

    private final long pause;
    private final long refresh;
    private long countedAt;
    private boolean hasNews;

    FloorPace(Duration pause, Duration refresh, long now) {
        this.pause = pause.toNanos();
        this.refresh = refresh.toNanos();
        countedAt = now;
    }

    /**
     * Whether to read the counts and send an event now.
     *
     * @param mayHaveChanged whether a change was announced, or may have been missed
     */
    boolean counts(long now, boolean hasMoved, boolean mayHaveChanged) {
        hasNews |= mayHaveChanged;
        if (!hasMoved && untilCounts(now) > 0) {
            return false;
        }
        hasNews = false;
        countedAt = now;
        return true;
    }

    /** The nanoseconds until counts are due. */
    long untilCounts(long now) {
        return (hasNews ? pause : refresh) - (now - countedAt);
    }
}
