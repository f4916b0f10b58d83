package com.rechain.dao.gateway.proxy.upstream;

import java.time.Duration;

/**
 * Takes an instance out of load balancing after several failures in a row. Each ejection lasts
 * twice as long as the last, up to a maximum. Readiness checks do not count as failures, and one
 * successful response resets everything. Thread-safe.
 */
final class Ejection {
    private final int threshold;
    private final long minNanos;
    private final long maxNanos;
    private int failuresInARow;
    private int ejectionsInARow;
    private long endsAtNanos;
    private boolean ejected;

    Ejection(int threshold, Duration minNanos, Duration maxNanos) {
        this.threshold = threshold;
        this.minNanos = minNanos.toNanos();
        this.maxNanos = maxNanos.toNanos();
    }

    synchronized boolean isEjected(long now) {
        return ejected && now - endsAtNanos < 0;
    }

    synchronized long endsAt() {
        return endsAtNanos;
    }

    /** Records a result; returns whether it ejects the instance. */
    synchronized boolean record(AttemptResult result, long now) {
        if (result == AttemptResult.ANSWERED) {
            reset();
        } else if (result.isFailure() && !isEjected(now)) {
            failuresInARow++;
            // After an ejection, a single failure is enough for the next one.
            if (failuresInARow >= threshold || ejected) {
                eject(now);
                return true;
            }
        }
        return false;
    }

    /** Forgets all failures, because the instance has restarted or responds again. */
    synchronized void reset() {
        failuresInARow = 0;
        ejectionsInARow = 0;
        ejected = false;
    }

    private void eject(long now) {
        long pause = Math.min(maxNanos, minNanos << Math.min(ejectionsInARow, 20));
        ejectionsInARow++;
        failuresInARow = 0;
        ejected = true;
        endsAtNanos = now + pause;
    }
}
