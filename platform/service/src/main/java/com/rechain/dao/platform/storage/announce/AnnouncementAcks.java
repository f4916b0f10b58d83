package com.rechain.dao.platform.storage.announce;

import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.Audience;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Waits until other instances acknowledge the changes announced to them through Redis. */
final class AnnouncementAcks {
    private final AnnouncementLease lease;
    private final Map<Long, PendingAnnouncement> awaited = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    AnnouncementAcks(AnnouncementLease lease) {
        this.lease = lease;
    }

    /** One announcement that is waiting for its acknowledgements. */
    final class PendingAnnouncement {
        private final long number = numbers.incrementAndGet();
        private final CompletableFuture<Boolean> heardByAll = new CompletableFuture<>();
        private final Set<String> acknowledged = new HashSet<>();
        private final Audience audience;
        private @Nullable Set<String> needed;

        private PendingAnnouncement(Audience audience) {
            this.audience = audience;
        }

        long number() {
            return number;
        }

        CompletableFuture<Boolean> acknowledgedByAll() {
            return heardByAll;
        }

        /**
         * Records a receipt, and returns whether all have arrived. The required ones are fixed when
         * our own copy (null) comes back, because all earlier heartbeats are known by then.
         */
        private synchronized boolean recordReceipt(@Nullable String instance) {
            if (instance == null) {
                needed = lease.holders(audience).keySet();
            } else {
                acknowledged.add(instance);
            }
            return needed != null && acknowledged.containsAll(needed);
        }
    }

    /** Starts waiting for acknowledgements, at most until all current leases have expired. */
    PendingAnnouncement expect(Audience audience) {
        PendingAnnouncement pending = new PendingAnnouncement(audience);
        // Without its own lease, this instance assumes that the others cannot renew theirs either.
        long timeoutNanos =
                lease.holds()
                        ? AnnouncementLease.LENGTH.toNanos()
                        : lease.holders(audience).values().stream().max(Long::compare).orElse(0L);
        awaited.put(pending.number, pending);
        pending.heardByAll
                .completeOnTimeout(false, timeoutNanos, TimeUnit.NANOSECONDS)
                .thenRun(() -> awaited.remove(pending.number));
        return pending;
    }

    /**
     * Records that an instance has applied an announcement.
     *
     * @param instance null for this one
     */
    void received(long number, @Nullable String instance) {
        PendingAnnouncement pending = awaited.get(number);
        if (pending != null && pending.recordReceipt(instance)) {
            pending.heardByAll.complete(lease.isSettled());
        }
    }
}
