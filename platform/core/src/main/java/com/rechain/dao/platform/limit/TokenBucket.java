package com.rechain.dao.platform.limit;

import java.time.Duration;

/**
 * A token bucket for rate limiting. It allows a burst of its whole capacity and refills evenly.
 * Callers pass the time from {@link System#nanoTime}. Thread-safe.
 */
public final class TokenBucket {
    private final long capacity;
    private final long refillNanos;
    private final long nanosPerToken;
    private long fullAt;

    /**
     * Creates a full bucket.
     *
     * @param refill the time in which an empty bucket becomes full
     */
    public TokenBucket(long capacity, Duration refill, long now) {
        if (capacity < 1 || !refill.isPositive()) {
            throw new IllegalArgumentException(
                    "A token bucket needs a positive capacity and refill time, not %d and %s"
                            .formatted(capacity, refill));
        }
        this.capacity = capacity;
        refillNanos = refill.toNanos();
        nanosPerToken = Math.max(1, refillNanos / capacity);
        fullAt = now;
    }

    public long capacity() {
        return capacity;
    }

    /** Takes a token. Returns false, and takes nothing, if the bucket is empty. */
    public synchronized boolean tryAcquire(long now) {
        if (delay(now) > 0) {
            return false;
        }
        debit(1, now);
        return true;
    }

    /** The nanoseconds until a token is available; 0 if there is one. */
    public synchronized long delay(long now) {
        return Math.max(0, fullAt - now + nanosPerToken - refillNanos);
    }

    /** Takes tokens even from an empty bucket. The delay never exceeds the refill time. */
    public synchronized void debit(long tokens, long now) {
        long used = Math.max(0, fullAt - now) + Math.min(tokens, capacity) * nanosPerToken;
        fullAt = now + Math.min(used, 2 * refillNanos - nanosPerToken);
    }
}
