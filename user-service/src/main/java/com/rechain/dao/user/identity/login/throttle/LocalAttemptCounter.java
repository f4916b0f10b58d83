package com.rechain.dao.user.identity.login.throttle;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;

/**
 * Counts attempts for the rate limits in this process while Redis is down. Keeps at most 100,000
 * keys, so that a flood of them cannot fill the memory.
 */
final class LocalAttemptCounter {
    private static final long MAX_KEYS = 100_000;

    private final Ticker ticker;
    private final Cache<String, Window> windows;

    LocalAttemptCounter(Ticker ticker) {
        this.ticker = ticker;
        windows =
                Caffeine.newBuilder()
                        .maximumSize(MAX_KEYS)
                        .ticker(ticker)
                        .expireAfter(
                                Expiry.<String, Window>accessing((_, window) ->
                                        Duration.ofNanos(
                                                Math.max(0, window.end() - ticker.read()))))
                        .build();
    }

    /** A key's count in the current window; {@code end} is in the ticker's nanoseconds. */
    private record Window(long attempts, long end) {}

    AttemptCount increment(String key, Duration length) {
        long now = ticker.read();
        Window window =
                windows.asMap()
                        .compute(
                                key,
                                (_, held) ->
                                        held == null || held.end() <= now
                                                ? new Window(1, now + length.toNanos())
                                                : new Window(held.attempts() + 1, held.end()));
        return new AttemptCount(window.attempts(), Duration.ofNanos(window.end() - now));
    }

    void decrement(String key) {
        windows.asMap()
                .computeIfPresent(
                        key, (_, held) -> new Window(Math.max(0, held.attempts() - 1), held.end()));
    }

    void delete(String key) {
        windows.invalidate(key);
    }
}
