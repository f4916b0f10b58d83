package com.rechain.dao.user.identity.login.throttle;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Deletions of rate-limited attempts that Redis has not confirmed yet, to be sent again. Deleting
 * one attempt twice is harmless. Deleting all attempts under a key is retried for a minute only:
 * later it would also delete new failures. Keeps at most 1,000 deletions.
 */
final class UnconfirmedDeletes {
    private static final int MAX_DELETES = 1_000;
    private static final Duration RETRY_ALL_FOR = Duration.ofMinutes(1);

    private final Duration window;
    private final Ticker ticker;
    private final Map<AttemptDelete, Long> untilNanos = new ConcurrentHashMap<>();

    /**
     * @param window the time after which attempts expire in Redis anyway
     */
    UnconfirmedDeletes(Duration window, Ticker ticker) {
        this.window = window;
        this.ticker = ticker;
    }

    void add(AttemptDelete delete) {
        Duration retryFor = delete.attempt().isPresent() ? window : RETRY_ALL_FOR;
        putBack(delete, ticker.read() + retryFor.toNanos());
    }

    /** Removes and returns the deletions to retry, each with the time at which retrying ends. */
    Map<AttemptDelete, Long> takeAll() {
        Map<AttemptDelete, Long> taken = new HashMap<>();
        for (AttemptDelete delete : untilNanos.keySet()) {
            Long deadlineNanos = untilNanos.remove(delete);
            if (deadlineNanos != null && deadlineNanos - ticker.read() > 0) {
                taken.put(delete, deadlineNanos);
            }
        }
        return taken;
    }

    /** Requeues a deletion whose retry has failed. */
    void putBack(AttemptDelete delete, long deadlineNanos) {
        if (untilNanos.size() < MAX_DELETES) {
            untilNanos.put(delete, deadlineNanos);
        }
    }

    boolean isEmpty() {
        return untilNanos.isEmpty();
    }
}
