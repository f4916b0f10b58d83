package com.rechain.dao.gateway.proxy.load;

import java.time.Duration;

/**
 * Gives an instance fewer requests after its start, depending on how fast it is compared with the
 * others. JIT compilation takes between seconds and a minute, and only the response times show when
 * it is done. Thread-safe.
 */
public final class SlowStart {
    private static final double MIN_SHARE = 0.1;
    private static final long NEVER = Long.MIN_VALUE;

    private final long maxNanos;
    private final AverageTime othersAverage;
    private final AverageTime ownAverage = new AverageTime();
    private volatile long startedAtNanos = NEVER;

    /**
     * @param max after this time the instance gets its full share, however slow it is
     * @param othersAverage the response times of the other instances of the service; shared by all
     */
    public SlowStart(Duration max, AverageTime othersAverage) {
        this.maxNanos = max.toNanos();
        this.othersAverage = othersAverage;
    }

    /** Starts at {@code now}, which may be in the future. */
    public void begin(long now) {
        ownAverage.reset();
        startedAtNanos = now == NEVER ? now + 1 : now;
    }

    /** Records how long a short request took. */
    public void recordResponse(long nanos) {
        (startedAtNanos == NEVER ? othersAverage : ownAverage).add(nanos);
    }

    /**
     * The share of a full load, from 0.1 to 1. It is 1 once the instance is as fast as the others.
     * As long as there are too few responses to compare, the share grows linearly with time.
     */
    public double share(long now) {
        long start = startedAtNanos;
        if (start == NEVER) {
            return 1;
        }
        long elapsed = now - start;
        if (elapsed >= maxNanos) {
            startedAtNanos = NEVER;
            return 1;
        }
        double share =
                ownAverage.isKnown() && othersAverage.isKnown()
                        ? othersAverage.nanos() / ownAverage.nanos()
                        : MIN_SHARE + (1 - MIN_SHARE) * Math.max(0, elapsed) / maxNanos;
        return Math.clamp(share, MIN_SHARE, 1);
    }
}
