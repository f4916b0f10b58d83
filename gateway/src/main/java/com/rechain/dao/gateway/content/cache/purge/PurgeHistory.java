package com.rechain.dao.gateway.content.cache.purge;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records purges (cache invalidations by tag): numbers them and remembers each tag's last one. A
 * response stores the number of purges when it was requested, and is outdated if one of its tags
 * was purged later. So a purge also covers responses that are still being fetched, and does not
 * have to search the cache. Thread-safe.
 */
public final class PurgeHistory {
    private static final int MAX_TAGS = 50_000;

    private final Map<String, Long> lastPurgeByTag = new ConcurrentHashMap<>();
    // Written after the tags, so that a thread that sees the new number also sees the tags.
    private volatile long count;
    private volatile long lastFullPurge;
    private volatile boolean received;

    public long count() {
        return count;
    }

    /** Whether purge messages are arriving. If not, cached responses only expire by age. */
    public boolean areReceived() {
        return received;
    }

    public void setReceived(boolean receiving) {
        received = receiving;
    }

    /** Outdates all responses with one of {@code tags} that have been requested so far. */
    public synchronized void purge(Collection<String> tags) {
        long number = count + 1;
        if (lastPurgeByTag.size() + tags.size() > MAX_TAGS) {
            markAllPurged(number);
        } else {
            tags.forEach(tag -> lastPurgeByTag.put(tag, number));
        }
        count = number;
    }

    /** Outdates all responses that have been requested so far. */
    public synchronized void purgeAll() {
        long number = count + 1;
        markAllPurged(number);
        count = number;
    }

    /** Whether one of {@code tags}, or everything, was purged after purge {@code number}. */
    public boolean purgedSince(long number, String... tags) {
        for (String tag : tags) {
            Long last = lastPurgeByTag.get(tag);
            if (last != null && last > number) {
                return true;
            }
        }
        // Read after the tags, because outdateAll writes this before it clears them.
        return lastFullPurge > number;
    }

    private void markAllPurged(long number) {
        lastFullPurge = number;
        lastPurgeByTag.clear();
    }

    /** Splits a list of tags with commas between them, as in {@code Cache-Tag}. */
    public static String[] tags(@Nullable String list) {
        if (list == null || list.isBlank()) {
            return new String[0];
        }
        return Arrays.stream(list.split(",", -1))
                .map(String::trim)
                .filter(tag -> !tag.isEmpty())
                .toArray(String[]::new);
    }
}
