package com.rechain.dao.gateway.proxy.load;

/**
 * A moving average of request durations. Concurrent threads can lose a sample, which does not
 * matter among many.
 */
public final class AverageTime {
    private static final int MIN_SAMPLES = 16;
    private static final double WEIGHT = 1.0 / MIN_SAMPLES;

    private volatile double nanos;
    private volatile int samples;

    void add(long durationNanos) {
        int before = samples;
        if (before < MIN_SAMPLES) {
            nanos = (nanos * before + durationNanos) / (before + 1);
            samples = before + 1;
        } else {
            nanos += WEIGHT * (durationNanos - nanos);
        }
    }

    boolean isKnown() {
        return samples >= MIN_SAMPLES;
    }

    double nanos() {
        return nanos;
    }

    void reset() {
        samples = 0;
        nanos = 0;
    }
}
