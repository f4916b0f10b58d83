package com.rechain.dao.platform.cache.redis;

import com.rechain.dao.platform.cache.local.CacheMeters;
import com.rechain.dao.platform.cache.local.TagInvalidationTimes;
import com.rechain.dao.platform.cache.redis.RedisStore.RedisLookup;
import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Codec;
import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.time.Micros;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/**
 * The entries of one cache in Redis. If several instances miss a key, one of them loads it and the
 * others wait a moment for the result.
 */
public final class SharedTier<K, V> {
    private static final long LONGEST_WAIT_NANOS = Duration.ofMillis(250).toNanos();
    private static final long RETRY_EVERY_NANOS = Duration.ofMillis(4).toNanos();
    // Redis may have evicted a tag's last invalidation time (its stamp). Then we assume one this
    // long ago, because Redis does not evict more recent writes.
    private static final Duration KEPT_AT_LEAST = Duration.ofSeconds(5);

    private final CacheSpec<K, V> spec;
    private final Codec<V> codec;
    private final RedisStore remote;
    private final TagInvalidationTimes invalidationTimes;
    private final RedisKeys redisKeys;
    private final Clock clock;

    public SharedTier(
            CacheSpec<K, V> spec,
            RedisStore remote,
            TagInvalidationTimes invalidationTimes,
            RedisKeys redisKeys,
            Clock clock) {
        this.spec = spec;
        codec = spec.values().codec().orElseThrow();
        this.remote = remote;
        this.invalidationTimes = invalidationTimes;
        this.redisKeys = redisKeys;
        this.clock = clock;
    }

    /** The entry from Redis, or else from {@code source}; then it is stored in Redis. */
    public CacheEntry<V> find(
            K key, long required, LongFunction<CacheEntry<V>> source, CacheMeters meters) {
        List<String> tags = spec.tags().apply(key);
        String firstTag = tags.getFirst();
        RedisKeys.Entry entryKeys =
                redisKeys.entry(firstTag, spec.name(), spec.keys().text().apply(key));
        long minVersion = Math.max(required, stampOfAllBut(firstTag, tags));
        long waitUntil = System.nanoTime() + LONGEST_WAIT_NANOS;
        while (true) {
            RedisLookup found = remote.find(entryKeys, minVersion, stampIfUnknown());
            if (found instanceof RedisLookup.BeingLoaded && System.nanoTime() - waitUntil < 0) {
                LockSupport.parkNanos(RETRY_EVERY_NANOS);
                continue;
            }
            meters.recordRemoteLookup(found instanceof RedisLookup.StoredEntry);
            return switch (found) {
                case RedisLookup.StoredEntry(long version, Optional<byte[]> bytes) ->
                        decode(version, bytes);
                case RedisLookup.Missing(long stamp) -> {
                    invalidationTimes.recordFromRedis(firstTag, stamp);
                    yield loadForAll(entryKeys, Math.max(minVersion, stamp), source);
                }
                case RedisLookup.BeingLoaded(long stamp) ->
                        source.apply(Math.max(minVersion, stamp));
                case RedisLookup.NoAnswer() -> source.apply(minVersion);
            };
        }
    }

    private CacheEntry<V> loadForAll(
            RedisKeys.Entry entryKeys, long required, LongFunction<CacheEntry<V>> source) {
        boolean kept = false;
        try {
            CacheEntry<V> entry = source.apply(required);
            if (entry.version() > Loader.UNCACHEABLE_VERSION) {
                remote.put(
                        entryKeys,
                        entry.version(),
                        entry.find().map(codec.encode()),
                        spec.lifetime(entry));
                kept = true;
            }
            return entry;
        } finally {
            if (!kept) {
                remote.releaseLease(entryKeys);
            }
        }
    }

    /**
     * The latest invalidation of the cache and of the tags other than the first, whose stamp is
     * read together with the entry. These are usually known locally.
     */
    private long stampOfAllBut(String firstTag, List<String> tags) {
        long latest = stampOf(Tags.ofCache(spec.name()));
        for (String tag : tags) {
            latest = tag.equals(firstTag) ? latest : Math.max(latest, stampOf(tag));
        }
        return latest;
    }

    private long stampOf(String tag) {
        Long known = invalidationTimes.known(tag);
        if (known != null) {
            return known;
        }
        Optional<Long> asked = remote.stamp(redisKeys.stamp(tag), stampIfUnknown());
        asked.ifPresent(version -> invalidationTimes.recordFromRedis(tag, version));
        return asked.orElse(0L);
    }

    private long stampIfUnknown() {
        return Micros.of(clock.instant().minus(KEPT_AT_LEAST));
    }

    private CacheEntry<V> decode(long version, Optional<byte[]> bytes) {
        return new CacheEntry<>(
                version,
                bytes.map(codec.decode()).orElse(null),
                bytes.map(held -> held.length).orElse(0));
    }
}
