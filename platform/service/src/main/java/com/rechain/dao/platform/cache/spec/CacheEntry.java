package com.rechain.dao.platform.cache.spec;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value in a cache, with its version.
 *
 * @param version an instant on the primary's clock, in microseconds; the value includes every
 *     commit before it
 * @param value null if there is nothing under this key
 * @param bytes the size of the value
 * @param arrivedAt when it came into this process, by {@link System#nanoTime}
 */
public record CacheEntry<V>(long version, @Nullable V value, int bytes, long arrivedAt) {
    public CacheEntry(long version, @Nullable V value, int bytes) {
        this(version, value, bytes, System.nanoTime());
    }

    public Optional<V> find() {
        return Optional.ofNullable(value);
    }

    public boolean isNewerThan(long required) {
        return version > required;
    }
}
