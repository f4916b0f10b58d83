package com.rechain.dao.platform.cache;

import com.rechain.dao.platform.cache.local.CacheMeters;
import com.rechain.dao.platform.cache.local.CacheStatistics;
import com.rechain.dao.platform.cache.local.HotKeys;
import com.rechain.dao.platform.cache.local.LocalTier;
import com.rechain.dao.platform.cache.local.TagInvalidationTimes;
import com.rechain.dao.platform.cache.redis.SharedTier;
import com.rechain.dao.platform.cache.spec.BatchLoader;
import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.time.Micros;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cache as its {@link CacheSpec} declares it: first in this process, then in Redis. Each entry
 * has a version: it includes all commits before that instant. It is returned only if the version is
 * newer than the last invalidation of its tags and than what the reader has already seen. So
 * neither a lagging replica nor a lost message can bring back old data. If many callers miss a key
 * at once, one of them loads it.
 */
public final class TieredCache<K, V> {
    private final CacheSpec<K, V> spec;
    private final LocalTier<K, V> local;
    private final Optional<SharedTier<K, V>> shared;
    private final TagInvalidationTimes invalidationTimes;
    private final Clock clock;
    private final CacheMeters meters;
    private final SingleFlight<K, CacheEntry<V>> loading = new SingleFlight<>();
    private final SingleFlight<Set<K>, Map<K, V>> loadingAll = new SingleFlight<>();
    private final HotKeys<K> hot = new HotKeys<>();

    TieredCache(
            CacheSpec<K, V> spec,
            Optional<SharedTier<K, V>> shared,
            TagInvalidationTimes invalidationTimes,
            LongSupplier completeSince,
            Clock clock,
            MeterRegistry metrics) {
        this.spec = spec;
        this.shared = shared;
        this.invalidationTimes = invalidationTimes;
        this.clock = clock;
        local = new LocalTier<>(spec, invalidationTimes, completeSince);
        meters = new CacheMeters(metrics, spec.name(), local, spec.maximumBytes());
    }

    /** The value for {@code key}, from the cache at any age, or loaded on a miss. */
    public Optional<V> get(K key) {
        return get(key, 0).find();
    }

    /**
     * The entry for {@code key}, including every commit up to {@code freshness} (microseconds on
     * the primary's clock). If the loader throws, all callers that wait for it get the exception.
     */
    public CacheEntry<V> get(K key, long freshness) {
        long startedAt = System.nanoTime();
        boolean sampled = hot.countRead(key);
        CacheEntry<V> cached = local.find(key);
        if (cached != null && cached.isNewerThan(freshness)) {
            meters.recordHit(startedAt);
            if (sampled) {
                meters.recordAge(now() - cached.version());
            }
            return cached;
        }
        MemoryFirst.leaveEventLoop();
        try {
            return fetch(key, freshness);
        } finally {
            meters.recordMiss(startedAt);
        }
    }

    /**
     * The value for {@code key} if it is in the memory of this process; empty if it is not, or if
     * there is no value. Never blocks. Does not count a miss, because the caller will fetch the
     * value and count it then.
     */
    public Optional<V> getIfInMemory(K key) {
        long startedAt = System.nanoTime();
        CacheEntry<V> cached = local.find(key);
        if (cached == null) {
            return Optional.empty();
        }
        hot.countRead(key);
        meters.recordHit(startedAt);
        return cached.find();
    }

    /**
     * The values of several keys, in their order. Local misses are loaded in one batch, which
     * concurrent callers with the same misses share. Redis is not used.
     *
     * @param isUsable whether a cached entry is good enough for this reader
     */
    public Map<K, V> getAll(
            Collection<K> keys,
            long freshness,
            Predicate<CacheEntry<V>> isUsable,
            BatchLoader<K, V> loader) {
        long startedAt = System.nanoTime();
        Map<K, @Nullable V> found = new LinkedHashMap<>();
        List<K> missing = new ArrayList<>();
        for (K key : keys) {
            CacheEntry<V> cached = local.find(key);
            boolean isHit =
                    cached != null && cached.isNewerThan(freshness) && isUsable.test(cached);
            found.put(key, cached != null && isHit ? cached.value() : null);
            if (!isHit) {
                missing.add(key);
            }
        }
        if (missing.isEmpty()) {
            meters.recordHit(startedAt);
        } else {
            MemoryFirst.leaveEventLoop();
            found.putAll(fetchAll(missing, freshness, loader));
            meters.recordMiss(startedAt);
        }
        Map<K, V> present = new LinkedHashMap<>();
        found.forEach((key, value) -> {
            if (value != null) {
                present.put(key, value);
            }
        });
        return present;
    }

    private Map<K, V> fetchAll(List<K> keys, long freshness, BatchLoader<K, V> loader) {
        List<String> tags = keys.stream().flatMap(key -> spec.tags().apply(key).stream()).toList();
        long minVersion = Math.max(freshness, invalidationTimes.recent(tags));
        return withStaleFallback(
                () ->
                        loadingAll.fetch(
                                Set.copyOf(keys),
                                minVersion,
                                () -> loadAll(keys, minVersion, loader)),
                () -> loadAll(keys, freshness, loader));
    }

    private Map<K, V> loadAll(List<K> keys, long minVersion, BatchLoader<K, V> loader) {
        long startedAt = System.nanoTime();
        long epoch = local.epoch();
        Versioned<Map<K, V>> loaded = loader.load(keys, minVersion);
        meters.recordLoad(startedAt);
        loaded.value()
                .forEach((key, value) -> local.put(key, entry(loaded.version(), value), epoch));
        return loaded.value();
    }

    /** Caches, in this process only, a value that the caller has already loaded. */
    public void putLocally(K key, Versioned<V> loaded) {
        local.put(key, entry(loaded.version(), loaded.value()), local.epoch());
    }

    public CacheSpec<K, V> spec() {
        return spec;
    }

    /** This cache's statistics for operators, with the given hot keys of all instances. */
    CacheStatistics statistics(List<CacheStatistics.HotKey> sharedHotKeys) {
        return new CacheStatistics(
                spec.name(),
                CacheStatistics.Declaration.of(spec),
                new CacheStatistics.Size(
                        local.entries().estimatedSize(),
                        local.bytes(),
                        local.entries().stats().evictionCount()),
                meters.reads(),
                sharedHotKeys);
    }

    /** The tags of the key whose text is {@code text}. */
    List<String> tagsOf(String text) {
        return spec.tags().apply(spec.keys().parse().apply(text));
    }

    /** Loads the key whose text is {@code text}, unless it is already in memory. */
    void warm(String text) {
        K key = spec.keys().parse().apply(text);
        if (local.find(key) == null) {
            fetch(key, 0);
            meters.recordWarmed();
        }
    }

    /** The sampled reads since the last call. */
    Map<String, Long> drainHotKeys() {
        return hot.drain().entrySet().stream()
                .collect(
                        Collectors.toMap(
                                read -> spec.keys().text().apply(read.getKey()),
                                Map.Entry::getValue));
    }

    /**
     * Removes the entries that became invalid because {@code tag} was invalidated as of {@code
     * version}.
     */
    void invalidate(String tag, long version) {
        boolean whole = isFlushedBy(tag);
        if (whole) {
            local.clear();
        }
        if (whole || local.invalidate(tag, version) > 0) {
            meters.recordStaleness(now() - version);
        }
    }

    boolean isFlushedBy(String tag) {
        return tag.equals(Tags.ofCache(spec.name()));
    }

    /**
     * Removes all entries from this process. Needed after a gap in the messages, when invalidations
     * may have been missed.
     */
    void clearLocalTier() {
        local.clear();
    }

    private CacheEntry<V> fetch(K key, long freshness) {
        long minVersion = Math.max(freshness, invalidationTimes.recent(spec.tags().apply(key)));
        return withStaleFallback(
                () -> loading.fetch(key, minVersion, () -> load(key, minVersion)),
                () -> fromSource(key, freshness));
    }

    private <T> T withStaleFallback(Supplier<T> latest, Supplier<T> old) {
        try {
            return latest.get();
        } catch (ProblemException e) {
            if (!spec.staleIfPrimaryDown() || !isUnavailable(e)) {
                throw e;
            }
            // The primary is down. Return a value that is fresh enough for this reader, without
            // caching it.
            invalidationTimes.recordStaleRead();
            return old.get();
        }
    }

    private static boolean isUnavailable(ProblemException e) {
        return e.problem().code().equals(PlatformProblem.UNAVAILABLE.code());
    }

    private CacheEntry<V> load(K key, long minVersion) {
        long epoch = local.epoch();
        CacheEntry<V> entry =
                shared.map(tier ->
                                tier.find(key, minVersion, least -> fromSource(key, least), meters))
                        .orElseGet(() -> fromSource(key, minVersion));
        local.put(key, entry, epoch);
        return entry;
    }

    private CacheEntry<V> fromSource(K key, long minVersion) {
        long startedAt = System.nanoTime();
        Versioned<Optional<V>> loaded = spec.loader().load(key, minVersion);
        meters.recordLoad(startedAt);
        return entry(loaded.version(), loaded.value().orElse(null));
    }

    private CacheEntry<V> entry(long version, @Nullable V value) {
        int bytes = value == null ? 0 : spec.values().bytes().applyAsInt(value);
        return new CacheEntry<>(version, value, bytes);
    }

    private long now() {
        return Micros.of(clock.instant());
    }
}
