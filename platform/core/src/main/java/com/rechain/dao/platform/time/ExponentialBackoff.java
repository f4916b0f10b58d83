package com.rechain.dao.platform.time;

import java.time.Duration;

/** The delay between retries: it doubles with each failure, up to {@code longest}. */
public record ExponentialBackoff(Duration first, Duration longest) {
    private static final int MAX_DOUBLINGS = 20;

    /**
     * The delay before the next attempt.
     *
     * @param failures the number of failures so far, at least 1
     */
    public Duration after(int failures) {
        Duration pause = first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
