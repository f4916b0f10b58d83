package com.rechain.dao.voting.meeting.stream;

import java.time.Duration;

/**
 * Throttles a meeting's live updates. A change of its state is sent at once; updates of turnout and
 * attendance ("counts") are at least one pause apart. Without changes, they are sent at the refresh
 * interval. Times come from {@link System#nanoTime}.
 */
final class MeetingUpdateThrottle {
    /** The polling interval while change notifications may be missed. */
    static final Duration POLL = Duration.ofMillis(500);

    private final long pause;
    private final long refresh;
    private long countedAtNanos;
    private boolean hasPendingChange;
    private boolean isOpening;

    MeetingUpdateThrottle(Duration pause, Duration refresh, long now) {
        this.pause = pause.toNanos();
        this.refresh = refresh.toNanos();
        countedAtNanos = now;
    }

    /**
     * Whether to read the counts and send an event now. If so, restarts the pause.
     *
     * @param mayHaveChanged whether a change was announced, or may have been missed
     */
    boolean tryStartUpdate(long now, boolean hasMoved, boolean mayHaveChanged) {
        hasPendingChange |= mayHaveChanged;
        if ((isOpening || !hasMoved) && nanosUntilCounts(now) > 0) {
            return false;
        }
        hasPendingChange = false;
        countedAtNanos = now;
        return true;
    }

    /**
     * Suppresses events for one pause while a vote is opening, because sending each step to all
     * clients would delay the ballot form.
     */
    void setOpening(long now, boolean isUnderWay) {
        if (isUnderWay && !isOpening) {
            hasPendingChange = true;
            countedAtNanos = now;
        }
        isOpening = isUnderWay;
    }

    /** The nanoseconds until counts are due. */
    long nanosUntilCounts(long now) {
        return (hasPendingChange ? pause : refresh) - (now - countedAtNanos);
    }
}
