package com.rechain.dao.gateway.content.page.memory;

import com.rechain.dao.platform.lease.AnnouncementLease;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Records when the gateway last received an invalidation for each tag. Thread-safe. */
final class InvalidationTimesByTag {
    static final int MAX_TAGS = 100_000;

    private static final long RETENTION_NANOS =
            AnnouncementLease.MAX_CACHE_AGE.plusMinutes(1).toNanos();

    private final Map<String, Long> byTag = new ConcurrentHashMap<>();
    private final LongSupplier nanos;
    private volatile long allChangedAt;
    private long cleanedAt;

    InvalidationTimesByTag(LongSupplier nanos) {
        this.nanos = nanos;
        allChangedAt = nanos.getAsLong();
        cleanedAt = allChangedAt;
    }

    synchronized void recordChange(String tag) {
        long now = nanos.getAsLong();
        if (now - cleanedAt > RETENTION_NANOS) {
            byTag.values().removeIf(at -> now - at > RETENTION_NANOS);
            cleanedAt = now;
        }
        if (byTag.size() >= MAX_TAGS) {
            recordChangeOfAll();
        } else {
            byTag.put(tag, now);
        }
    }

    synchronized void recordChangeOfAll() {
        allChangedAt = nanos.getAsLong();
        byTag.clear();
    }

    /** Whether one of the tags, or everything, has changed at or after {@code time}. */
    boolean changedSince(long time, List<String> tags) {
        for (String tag : tags) {
            Long at = byTag.get(tag);
            if (at != null && at - time >= 0) {
                return true;
            }
        }
        // Read after the tags, because this time is written before the tags are cleared.
        return allChangedAt - time >= 0;
    }
}
