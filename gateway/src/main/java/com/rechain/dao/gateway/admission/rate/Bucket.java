package com.rechain.dao.gateway.admission.rate;

import com.rechain.dao.platform.limit.TokenBucket;
import java.time.Duration;

/**
 * The token bucket of one caller, with the requests that the other gateways have not been told of.
 * Thread-safe.
 */
final class Bucket {
    /** The other gateways are told whenever this fraction of the quota has been used here. */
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

    /** Counts a request. Returns how many the other gateways must now be told of; mostly 0. */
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
