package com.rechain.dao.platform.cache.redis;

/**
 * The keys that the caches use in Redis. Keys that are used together have the same text in braces,
 * so a Redis Cluster stores them in one hash slot.
 */
public record RedisKeys(String service) {
    /**
     * The Redis keys for one cache entry.
     *
     * @param stamp holds the time when the entry's first tag was last invalidated
     * @param lease exists while an instance loads the entry
     */
    public record Entry(String value, String stamp, String lease) {}

    public Entry entry(String firstTag, String cache, String key) {
        String value = slot(firstTag) + cache + ":" + key;
        return new Entry(value, stamp(firstTag), value + ":lease");
    }

    public String stamp(String tag) {
        return slot(tag) + "dead";
    }

    /** The key that counts the reads of a cache in one span of time. */
    String reads(String cache, long span) {
        return slot(cache) + "reads:" + span;
    }

    private String slot(String text) {
        return "dao:" + service + ":{" + text + "}:";
    }
}
