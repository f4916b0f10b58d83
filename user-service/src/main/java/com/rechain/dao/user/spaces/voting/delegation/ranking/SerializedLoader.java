package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.storage.replica.Versioned;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads cache entries, never the same key concurrently. Callers that had to wait reuse the result
 * if it is fresh enough. So a key that is invalidated often uses only one database connection.
 */
final class SerializedLoader<K, V> implements Loader<K, V> {
    private static final int LOCKS = 16;

    private final Loader<K, V> source;
    private final List<LockedLoader> loaders =
            Stream.generate(LockedLoader::new).limit(LOCKS).toList();

    SerializedLoader(Loader<K, V> source) {
        this.source = source;
    }

    @Override
    public Versioned<Optional<V>> load(K key, long minVersion) {
        return loaders.get(Math.floorMod(key.hashCode(), LOCKS)).load(key, minVersion);
    }

    /** Loads the keys of one hash value, one after the other. */
    private final class LockedLoader {
        private @Nullable K lastKey;
        private @Nullable Versioned<Optional<V>> last;

        synchronized Versioned<Optional<V>> load(K key, long minVersion) {
            Versioned<Optional<V>> loaded = last;
            if (loaded == null || !key.equals(lastKey) || loaded.version() <= minVersion) {
                loaded = source.load(key, minVersion);
                last = loaded;
                lastKey = key;
            }
            return loaded;
        }
    }
}
