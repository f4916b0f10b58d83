package com.rechain.dao.platform.cache.response;

import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.time.Micros;
import java.time.Clock;
import java.util.Optional;

/**
 * Public responses by key, as bytes that are ready to send. A response is not used after we have
 * committed a change to it, after its {@code validUntil}, or if the caller has already seen
 * something newer.
 */
public final class ResponseCache<K> {
    private final TieredCache<K, PreparedResponse> cache;
    private final Freshness freshness;
    private final Clock clock;

    ResponseCache(TieredCache<K, PreparedResponse> cache, Freshness freshness, Clock clock) {
        this.cache = cache;
        this.freshness = freshness;
        this.clock = clock;
    }

    /** The response for {@code key}; empty if it does not exist or is not public. */
    public Optional<PreparedResponse> find(K key) {
        return freshness.fromCache(required -> find(key, required));
    }

    private Optional<PreparedResponse> find(K key, long required) {
        Optional<PreparedResponse> answer = cache.get(key, required).find();
        if (answer.isPresent() && !clock.instant().isBefore(answer.get().validUntil())) {
            // The response has expired. Requiring a newer version forces a reload.
            long changed = Micros.of(answer.get().validUntil());
            return cache.get(key, Math.max(required, changed)).find();
        }
        return answer;
    }
}
