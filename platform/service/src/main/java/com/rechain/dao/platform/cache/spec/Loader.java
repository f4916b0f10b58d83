package com.rechain.dao.platform.cache.spec;

import com.rechain.dao.platform.storage.replica.Versioned;
import java.util.Optional;

/** Loads the value of a key from its source. */
@FunctionalInterface
public interface Loader<K, V> {
    /** The version of a value that may be returned once but not cached. */
    long UNCACHEABLE_VERSION = 0;

    /**
     * The current value, or empty if there is none. It must include every commit up to the given
     * time on the primary's clock.
     */
    Versioned<Optional<V>> load(K key, long minVersionMicros);
}
