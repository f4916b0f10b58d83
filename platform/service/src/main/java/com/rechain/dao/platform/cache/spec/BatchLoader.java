package com.rechain.dao.platform.cache.spec;

import com.rechain.dao.platform.storage.replica.Versioned;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads the values of several keys at once. */
@FunctionalInterface
public interface BatchLoader<K, V> {
    /** The values that exist. They must include every commit up to the given time. */
    Versioned<Map<K, V>> load(List<K> keys, long minVersionMicros);

    /** This loader as a loader of single keys. */
    default Loader<K, V> single() {
        return (key, minVersionMicros) -> {
            Versioned<Map<K, V>> loaded = load(List.of(key), minVersionMicros);
            return new Versioned<>(loaded.version(), Optional.ofNullable(loaded.value().get(key)));
        };
    }
}
