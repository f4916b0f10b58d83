package com.rechain.dao.platform.storage.clock;

/**
 * Lower and upper bounds for another machine's clock, from earlier readings of it. Safe for use by
 * many threads.
 */
final class ClockBounds {
    /** Two clocks drift apart by at most the elapsed time divided by this number. */
    private static final long DRIFT = 10_000;

    private volatile BoundsSample known;

    /**
     * When {@link System#nanoTime} was {@code nanos}, the other clock was within these microsecond
     * bounds.
     */
    private record BoundsSample(long nanos, long earliest, long latest) {}

    ClockBounds(long nanos, long earliest, long latest) {
        known = new BoundsSample(nanos, earliest, latest);
    }

    /**
     * Narrows the bounds with a reading, given the times of its request and response. A reading
     * outside the bounds replaces them: the clock was set, or belongs to another server.
     */
    synchronized void add(long askedNanos, long micros, long answeredNanos) {
        long latest = micros + (answeredNanos - askedNanos) / 1_000 + 1;
        long from = Math.max(micros, earliest(answeredNanos));
        long to = Math.min(latest, latest(answeredNanos));
        known =
                from <= to
                        ? new BoundsSample(answeredNanos, from, to)
                        : new BoundsSample(answeredNanos, micros, latest);
    }

    long earliest(long nanos) {
        BoundsSample reading = known;
        long elapsedMicros = (nanos - reading.nanos()) / 1_000;
        return reading.earliest() + elapsedMicros - Math.abs(elapsedMicros) / DRIFT - 1;
    }

    long latest(long nanos) {
        BoundsSample reading = known;
        long elapsedMicros = (nanos - reading.nanos()) / 1_000;
        return reading.latest() + elapsedMicros + Math.abs(elapsedMicros) / DRIFT + 1;
    }
}
