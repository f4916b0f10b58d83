package com.rechain.dao.gateway.content.cache.purge;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits how often a tag is purged. The first purge is passed on at once, and further ones within a
 * pause are combined into one at its end. So a thousand votes a second for one proposal purge its
 * responses ten times a second. Used on one event loop only.
 */
final class PurgeThrottle {
    private static final int CLEAN_UP_ABOVE = 10_000;

    private final Vertx vertx;
    private final Duration pause;
    private final Consumer<Collection<String>> purge;
    private final Map<String, Long> pausedUntil = new HashMap<>();
    private final Set<String> waiting = new HashSet<>();

    PurgeThrottle(Vertx vertx, Duration pause, Consumer<Collection<String>> purge) {
        this.vertx = vertx;
        this.pause = pause;
        this.purge = purge;
    }

    void purge(String... tags) {
        long now = System.nanoTime();
        Set<String> due = new HashSet<>();
        for (String tag : tags) {
            if (now - pausedUntil.getOrDefault(tag, now) >= 0) {
                due.add(tag);
            } else if (waiting.add(tag)) {
                long nanos = pausedUntil.getOrDefault(tag, now) - now;
                vertx.setTimer(nanos / 1_000_000 + 1, _ -> purgeWaiting(tag));
            }
        }
        if (!due.isEmpty()) {
            purgeNow(due, now);
        }
    }

    private void purgeWaiting(String tag) {
        waiting.remove(tag);
        purgeNow(List.of(tag), System.nanoTime());
    }

    private void purgeNow(Collection<String> due, long now) {
        if (pausedUntil.size() > CLEAN_UP_ABOVE) {
            pausedUntil.values().removeIf(until -> now - until >= 0);
        }
        if (!pause.isZero()) {
            due.forEach(tag -> pausedUntil.put(tag, now + pause.toNanos()));
        }
        purge.accept(due);
    }
}
