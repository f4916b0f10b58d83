package com.rechain.dao.user.identity.oidc.provider;

import java.io.IOException;
import java.time.Duration;

/** The time that several requests may take together. */
final class TimeBudget {
    private final long deadlineNanos;

    private TimeBudget(long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
    }

    static TimeBudget of(Duration whole) {
        return new TimeBudget(System.nanoTime() + whole.toNanos());
    }

    /**
     * The time that is left for the next request.
     *
     * @throws IOException if there is none
     */
    Duration left() throws IOException {
        long left = deadlineNanos - System.nanoTime();
        if (left <= 0) {
            throw new IOException("the requests took too long together");
        }
        return Duration.ofNanos(left);
    }
}
