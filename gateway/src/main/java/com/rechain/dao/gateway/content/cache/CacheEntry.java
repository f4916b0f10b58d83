package com.rechain.dao.gateway.content.cache;

/** What the cache stores for a {@link CacheKey}. */
sealed interface CacheEntry permits CachedResponse, CacheEntry.NotCacheable {
    long lifeNanos();

    /** The entry's approximate size in bytes. */
    int weight(CacheKey key);

    /**
     * The last response could not be stored. Requests for this key go straight to the service and
     * do not wait for each other.
     */
    record NotCacheable(long lifeNanos) implements CacheEntry {
        private static final int OVERHEAD = 160;

        @Override
        public int weight(CacheKey key) {
            return OVERHEAD + key.uri().length();
        }
    }
}
