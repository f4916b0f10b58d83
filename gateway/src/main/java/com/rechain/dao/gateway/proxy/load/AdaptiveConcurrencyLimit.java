package com.rechain.dao.gateway.proxy.load;

/**
 * Limits the number of concurrent requests to an instance. The limit rises step by step while short
 * requests get their response in time, and falls by a factor if too many do not, or if the instance
 * reports that it is overloaded. So requests do not queue up, and the throughput of the instance
 * stays at its maximum.
 *
 * <p>After D.-M. Chiu and R. Jain, "Analysis of the increase and decrease algorithms for congestion
 * avoidance in computer networks" (1989), who show that this is the only linear control that
 * converges to a fair and efficient share. Applied to requests in flight as in E. Landau, W.
 * Thurston and T. Bozarth, "Performance under load" (Netflix, 2018), but with a fixed time limit
 * instead of a gradient: voting-service writes in batches, so its response times rise with the load
 * while its throughput still grows.
 *
 * <p>Thread-safe.
 */
public final class AdaptiveConcurrencyLimit {
    private static final int MIN_SAMPLES = 10;
    private static final double DECREASE = 0.9;
    private static final double MAX_LATE_SHARE = 0.1;
    private static final double IN_USE_SHARE = 0.5;

    /** A response is very late if it takes more than this multiple of the target time. */
    private static final int VERY_LATE_FACTOR = 3;

    /** This many windows in a row of mostly very late responses mean a standing queue. */
    private static final int STANDING_QUEUE_WINDOWS = 3;

    private static final double MAX_VERY_LATE_SHARE = 0.5;
    private static final double DECREASE_STANDING = 0.6;

    /** A standing queue needs more requests in flight than this multiple of the minimum. */
    private static final int MIN_QUEUE_FACTOR = 4;

    private static final int INCREASE_DIVISOR = 64;
    private static final int INCREASE_DIVISOR_UNUSED = 8;

    private final int min;
    private final int max;
    private final long targetNanos;
    private final long windowNanos;
    private volatile int limit;
    private long windowBegan;
    private int samples;
    private int late;
    private int veryLate;
    private int peak;
    private int lateWindows;

    /**
     * @param min the lowest limit
     * @param max the highest limit, and the initial one
     * @param targetNanos the target time for a short request
     * @param windowNanos how often the limit is adjusted
     */
    public AdaptiveConcurrencyLimit(int min, int max, long targetNanos, long windowNanos) {
        this.min = Math.min(min, max);
        this.max = max;
        this.targetNanos = targetNanos;
        this.windowNanos = windowNanos;
        this.limit = max;
    }

    public int get() {
        return limit;
    }

    /** Records a short request that took {@code nanos}, with {@code inFlight} requests in total. */
    public void recordResponse(long nanos, int inFlight, long now) {
        sample(nanos > targetNanos, nanos > VERY_LATE_FACTOR * targetNanos, inFlight, now);
    }

    /** Records that the instance reported an overload, or did not respond in time. */
    public void recordOverload(int inFlight, long now) {
        sample(true, true, inFlight, now);
    }

    private synchronized void sample(boolean isLate, boolean isVeryLate, int inFlight, long now) {
        if (samples == 0) {
            windowBegan = now;
        }
        samples++;
        late += isLate ? 1 : 0;
        veryLate += isVeryLate ? 1 : 0;
        peak = Math.max(peak, inFlight);
        if (now - windowBegan >= windowNanos && samples >= MIN_SAMPLES) {
            adjust();
            samples = 0;
            late = 0;
            veryLate = 0;
            peak = 0;
        }
    }

    /**
     * Lowers the limit only if it is in use, because otherwise load is not what slows the instance.
     * A standing queue also lowers it, because a slow instance would have seconds of work queued
     * before the initial limit is in use.
     */
    private void adjust() {
        boolean inUse = peak >= limit * IN_USE_SHARE;
        lateWindows = veryLate > samples * MAX_VERY_LATE_SHARE ? lateWindows + 1 : 0;
        if (lateWindows >= STANDING_QUEUE_WINDOWS && peak > MIN_QUEUE_FACTOR * min) {
            int down = (int) (Math.min(limit, peak) * DECREASE_STANDING);
            limit = Math.min(limit, Math.max(MIN_QUEUE_FACTOR * min, down));
            lateWindows = 0;
        } else if (late > samples * MAX_LATE_SHARE) {
            int down = (int) Math.floor(Math.min(limit, peak) * DECREASE);
            limit = inUse ? Math.max(min, down) : limit;
        } else {
            // An unused limit rises faster, so that the next load peak does not start with the low
            // limit from the last one.
            int steps = inUse ? INCREASE_DIVISOR : INCREASE_DIVISOR_UNUSED;
            limit = Math.min(max, limit + Math.max(1, limit / steps));
        }
    }
}
