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
    private boolean isOpening;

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
        if ((isOpening || !hasMoved) && untilCounts(now) > 0) {
            return false;
        }
        hasNews = false;
        countedAt = now;
        return true;
    }

    /**
     * Holds back the steps of an opening for one pause, because sending them to all phones would
     * delay the ballot.
     */
    void opening(long now, boolean isUnderWay) {
        if (isUnderWay && !isOpening) {
            hasNews = true;
            countedAt = now;
        }
        isOpening = isUnderWay;
    }

    /** The nanoseconds until counts are due. */
    long untilCounts(long now) {
        return (hasNews ? pause : refresh) - (now - countedAt);
    }
}
