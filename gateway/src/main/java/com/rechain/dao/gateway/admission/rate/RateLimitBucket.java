package com.rechain.dao.gateway.admission.rate;

import com.rechain.dao.platform.limit.TokenBucket;
import java.time.Duration;

/**
 * One caller's rate limit: a token bucket, and the count of requests not yet reported to the other
 * gateways. Times are from {@link System#nanoTime}. Thread-safe.
 */
final class RateLimitBucket {
    /** Usage is reported to the other gateways after every twentieth of the quota. */
    private static final int REPORTS_PER_QUOTA = 20;

    private final TokenBucket tokens;
    private final long window;
    private long unreportedRequests;
    private long refusalWindowEndNanos;

    RateLimitBucket(long quota, Duration window, long now) {
        this.tokens = new TokenBucket(quota, window, now);
        this.window = window.toNanos();
        this.refusalWindowEndNanos = now;
    }

    TokenBucket tokens() {
        return tokens;
    }

    /** Counts a request. Returns how many to report to other gateways now; usually 0. */
    synchronized long take(long now) {
        tokens.debit(1, now);
        unreportedRequests++;
        long due =
                unreportedRequests >= tokens.capacity() / REPORTS_PER_QUOTA
                        ? unreportedRequests
                        : 0;
        unreportedRequests -= due;
        return due;
    }

    /** Notes a refusal. Returns whether it is the first of its window. */
    synchronized boolean noteRefusal(long now) {
        if (now - refusalWindowEndNanos < 0) {
            return false;
        }
        refusalWindowEndNanos = now + window;
        return true;
    }
}
