package com.rechain.dao.gateway.content.cache.metric;

/**
 * The state of the gateway's response cache, for operators.
 *
 * @param purges the number of invalidations since the start
 * @param receivesPurges whether the gateway is subscribed to the services' invalidations
 */
public record CacheStatistics(
        long entries, long bytes, long purges, boolean receivesPurges, Reads reads) {
    /**
     * Cacheable reads since the start of the process.
     *
     * @param hits reads with a stored response, fresh or stale
     * @param misses reads that waited for a service; several can share one fetch
     * @param loads fetches whose response was stored
     */
    public record Reads(long hits, long misses, long loads, double meanLoadMillis, long evictions) {
        /** The share of reads that needed no fetch of their own; 1 if there were no reads. */
        public double hitRatio() {
            long all = hits + misses;
            return all == 0 ? 1 : (double) (all - Math.min(loads, all)) / all;
        }
    }
}
