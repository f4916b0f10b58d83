package com.rechain.dao.gateway.admission.rate;

import com.rechain.dao.platform.limit.TokenBucket;
import java.time.Duration;

/**
 * One caller's rate limit: a token bucket, and the count of requests not yet reported to the other
 * gateways. Times are from {@link System#nanoTime}. Thread-safe.
 */
final class Bucket {
    /** Usage is reported to the other gateways after every twentieth of the quota. */
    private static final int SHARED_IN_PARTS = 20;

    private final TokenBucket tokens;
    private final long window;
    private long unshared;
    private long quietUntil;

    Bucket(long quota, Duration window, long now) {
        this.tokens = new TokenBucket(quota, window, now);
        this.window = window.toNanos();
        this.quietUntil = now;
    }

    TokenBucket tokens() {
        return tokens;
    }

    /** Counts a request. Returns how many to report to other gateways now; usually 0. */
    synchronized long take(long now) {
        tokens.debit(1, now);
        unshared++;
        long due = unshared >= tokens.capacity() / SHARED_IN_PARTS ? unshared : 0;
        unshared -= due;
        return due;
    }

    /** Notes a refusal. Returns whether it is the first of its window. */
    synchronized boolean noteRefusal(long now) {
        if (now - quietUntil < 0) {
            return false;
        }
        quietUntil = now + window;
        return true;
    }
}
