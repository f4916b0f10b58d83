package com.rechain.dao.platform.cache.local;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory tier of a two-tier cache, limited by size. It contains an entry only while none of
 * its tags has a newer invalidation. So a read only compares the version with what the reader has
 * seen.
 */
public final class LocalTier<K, V> {
    // The bytes for the entry itself, its key and its nodes in the maps.
    private static final int OVERHEAD_BYTES = 256;

    private final CacheSpec<K, V> spec;
    private final TagInvalidationTimes invalidationTimes;
    private final LongSupplier completeSince;
    private final TagIndex<K> index = new TagIndex<>();
    private final AtomicLong clearCount = new AtomicLong();
    private final Cache<K, CacheEntry<V>> entries;

    /**
     * @param completeSince see {@link AnnouncementLease#completeSince}
     */
    public LocalTier(
            CacheSpec<K, V> spec,
            TagInvalidationTimes invalidationTimes,
            LongSupplier completeSince) {
        this.completeSince = completeSince;
        this.spec = spec;
        this.invalidationTimes = invalidationTimes;
        entries =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .maximumWeight(spec.maximumBytes())
                        .<K, CacheEntry<V>>weigher((_, entry) -> OVERHEAD_BYTES + entry.bytes())
                        .expireAfter(
                                Expiry.<K, CacheEntry<V>>writing(
                                        (_, entry) -> spec.lifetimeInProcess(entry)))
                        .removalListener((key, _, _) -> onRemoval(key))
                        .recordStats()
                        .build();
    }

    public @Nullable CacheEntry<V> find(K key) {
        CacheEntry<V> cached = entries.getIfPresent(key);
        if (cached != null && spec.keptUnderLease() && isInDoubt(cached)) {
            entries.asMap().remove(key, cached);
            return null;
        }
        return cached;
    }

    /** Whether the entry is older than its TTL, and an invalidation may have been missed. */
    private boolean isInDoubt(CacheEntry<V> entry) {
        return !entry.isNewerThan(completeSince.getAsLong())
                && System.nanoTime() - entry.arrivedAt() > spec.ttl().toNanos();
    }

    /** Counts how often the tier was emptied. Read it before a load and pass it to {@link #put}. */
    public long epoch() {
        return clearCount.get();
    }

    /** Stores {@code entry}, unless it may have been invalidated since the load began. */
    public void put(K key, CacheEntry<V> entry, long epochBefore) {
        List<String> tags = spec.tags().apply(key);
        // The index first: then an invalidation either finds the key there, or is seen by the check
        // below.
        index.add(tags, key);
        entries.asMap()
                .compute(
                        key,
                        (_, cached) ->
                                newer(cached, isValid(entry, tags, epochBefore) ? entry : null));
        // The removal of an older entry may have removed the key from the index in between.
        index.add(tags, key);
        if (!isValid(entry, tags, epochBefore)) {
            entries.asMap().remove(key, entry);
        }
    }

    /**
     * Removes the entries under {@code tag} that are not newer than {@code version}. Returns how
     * many there were.
     */
    public int invalidate(String tag, long version) {
        int removedCount = 0;
        for (K key : index.under(tag)) {
            // compute() waits for a thread that is about to store this key.
            boolean[] isRemoved = {false};
            entries.asMap()
                    .compute(
                            key,
                            (_, cached) -> {
                                isRemoved[0] = cached != null && !cached.isNewerThan(version);
                                return isRemoved[0] ? null : cached;
                            });
            removedCount += isRemoved[0] ? 1 : 0;
        }
        return removedCount;
    }

    /** Removes all entries, and prevents running loads from being stored. */
    public void clear() {
        clearCount.incrementAndGet();
        entries.invalidateAll();
    }

    public Cache<K, CacheEntry<V>> entries() {
        return entries;
    }

    public long bytes() {
        return entries.policy().eviction().orElseThrow().weightedSize().orElse(0);
    }

    private boolean isValid(CacheEntry<V> entry, List<String> tags, long epochBefore) {
        return entry.isNewerThan(invalidationTimes.recent(tags)) && clearCount.get() == epochBefore;
    }

    private @Nullable CacheEntry<V> newer(
            @Nullable CacheEntry<V> cached, @Nullable CacheEntry<V> fresh) {
        return fresh == null || (cached != null && cached.version() > fresh.version())
                ? cached
                : fresh;
    }

    private void onRemoval(@Nullable K key) {
        if (key != null) {
            index.remove(spec.tags().apply(key), key, entries.asMap()::containsKey);
        }
    }
}
