package com.rechain.dao.platform.cache.local;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The time at which each cache tag was last invalidated, as far as this process knows. It has all
 * invalidations of the last minute, which is longer than any load takes. It has older ones only if
 * they were received, or read from Redis, since the process last missed messages. Times
 * ("versions") are in microseconds on the primary's clock.
 */
public final class TagInvalidationTimes {
    private static final Duration LONGEST_LOAD = Duration.ofMinutes(1);
    private static final long MAX_KNOWN = 100_000;

    private final Cache<String, Long> recent =
            Caffeine.newBuilder().executor(Runnable::run).expireAfterWrite(LONGEST_LOAD).build();
    private final Cache<String, Long> known =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_KNOWN).build();
    private volatile long staleReadWindowEndNanos = System.nanoTime();

    public void recordInvalidation(String tag, long version) {
        recent.asMap().merge(tag, version, Math::max);
        known.asMap().merge(tag, version, Math::max);
    }

    /** Records the last invalidation of {@code tag}, as read from Redis. */
    public void recordFromRedis(String tag, long version) {
        known.asMap().merge(tag, version, Math::max);
    }

    /** The latest invalidation of any of {@code tags} in the last minute; 0 if there was none. */
    public long recent(List<String> tags) {
        long latest = 0;
        for (String tag : tags) {
            Long version = recent.getIfPresent(tag);
            latest = version == null ? latest : Math.max(latest, version);
        }
        return latest;
    }

    /** The last invalidation of {@code tag}; null if Redis must be asked. */
    public @Nullable Long known(String tag) {
        return known.getIfPresent(tag);
    }

    /**
     * Forgets the older invalidations. Needed after a gap in the messages: from then on only Redis
     * knows them.
     */
    public void clearKnown() {
        known.invalidateAll();
    }

    /** Records that an invalidated value was served. */
    public void recordStaleRead() {
        staleReadWindowEndNanos = System.nanoTime() + LONGEST_LOAD.toNanos();
    }

    /** Whether an invalidated value may have been served to a request that is still running. */
    public boolean hadRecentStaleRead() {
        return staleReadWindowEndNanos - System.nanoTime() > 0;
    }
}
