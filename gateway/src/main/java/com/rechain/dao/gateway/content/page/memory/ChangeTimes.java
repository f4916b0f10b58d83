package com.rechain.dao.gateway.content.page.memory;

import com.rechain.dao.platform.lease.AnnouncementLease;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Records when the gateway last received an invalidation for each tag. Thread-safe. */
final class ChangeTimes {
    static final int MAX_TAGS = 100_000;

    private static final long KEPT = AnnouncementLease.LONGEST_KEPT.plusMinutes(1).toNanos();

    private final Map<String, Long> byTag = new ConcurrentHashMap<>();
    private final LongSupplier nanos;
    private volatile long ofAll;
    private long cleanedAt;

    ChangeTimes(LongSupplier nanos) {
        this.nanos = nanos;
        ofAll = nanos.getAsLong();
        cleanedAt = ofAll;
    }

    synchronized void changed(String tag) {
        long now = nanos.getAsLong();
        if (now - cleanedAt > KEPT) {
            byTag.values().removeIf(at -> now - at > KEPT);
            cleanedAt = now;
        }
        if (byTag.size() >= MAX_TAGS) {
            allChanged();
        } else {
            byTag.put(tag, now);
        }
    }

    synchronized void allChanged() {
        ofAll = nanos.getAsLong();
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
        return ofAll - time >= 0;
    }
}
