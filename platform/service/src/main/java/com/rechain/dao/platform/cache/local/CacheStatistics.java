package com.rechain.dao.platform.cache.local;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import java.util.List;

/** The declaration of a cache and its statistics in this process, for operators. */
public record CacheStatistics(
        String name, Declaration declaration, Size size, Reads reads, List<HotKey> hotKeys) {

    /** The declaration from {@link CacheSpec}, as text and numbers. */
    public record Declaration(
            String key,
            String value,
            boolean shared,
            double ttlSeconds,
            double negativeTtlSeconds,
            long maximumBytes,
            List<String> edgeTags,
            int warmed) {
        public static Declaration of(CacheSpec<?, ?> spec) {
            return new Declaration(
                    spec.keys().meaning(),
                    spec.values().meaning(),
                    spec.isShared(),
                    spec.ttl().toMillis() / 1_000.0,
                    spec.negativeTtl().toMillis() / 1_000.0,
                    spec.maximumBytes(),
                    spec.edgeTags().stream().sorted().toList(),
                    spec.warmed());
        }
    }

    /** The size of the cache in this process. */
    public record Size(long entries, long bytes, long evictions) {}

    /**
     * Reads since the process started.
     *
     * @param remoteHits misses that Redis answered
     * @param loads misses that had to be loaded from the source
     * @param longestStalenessMillis the longest recent time between a commit and the removal of the
     *     old entry from this process
     */
    public record Reads(
            long hits,
            long misses,
            long remoteHits,
            long loads,
            double meanLoadMillis,
            double longestStalenessMillis) {

        /** The share of reads that needed no load; 1 if there were no reads. */
        @JsonProperty("hitRatio")
        public double hitRatio() {
            long all = hits + misses;
            return all == 0 ? 1 : (double) (all - Math.min(loads, all)) / all;
        }
    }

    /** A key and how often it was read, by a sample of the last ten to twenty minutes. */
    public record HotKey(String key, long reads) {}
}
