package com.rechain.dao.platform.lease;

import com.rechain.dao.platform.time.Micros;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Tracks whether this instance has received all announcements (changes published through Redis),
 * and so may trust its in-memory caches. Each instance publishes heartbeats. Receiving its own
 * renews its lease; the heartbeats of others show which of them may hold one. Thread-safe.
 */
public final class AnnouncementLease {
    /** How long the lease lasts, from the sending of the heartbeat that renewed it. */
    public static final Duration LENGTH = Duration.ofSeconds(2);

    /** The maximum time for which a value is cached in memory under the lease. */
    public static final Duration MAX_CACHE_AGE = Duration.ofMinutes(10);

    private static final long LENGTH_NANOS = LENGTH.toNanos();

    private final String service;
    private final LongSupplier nanos;
    private final InstantSource clock;
    private final Map<String, Peer> peers = new HashMap<>();
    private volatile long leaseEndNanos;
    private volatile long completeSince = Long.MAX_VALUE;
    private volatile long settledAtNanos;
    private boolean isNew = true;
    private long olderVersionUntil;

    private record Peer(String service, long firstHeard, long lastHeard) {}

    public AnnouncementLease(String service, LongSupplier nanos, InstantSource clock) {
        this.service = service;
        this.nanos = nanos;
        this.clock = clock;
        leaseEndNanos = nanos.getAsLong();
        olderVersionUntil = leaseEndNanos - LENGTH_NANOS;
    }

    public boolean holds() {
        return leaseEndNanos - nanos.getAsLong() > 0;
    }

    /**
     * Whether the lease has been held long enough for this instance and all others to have
     * discovered each other.
     */
    public boolean isSettled() {
        return holds() && leaseEndNanos - settledAtNanos >= LENGTH_NANOS;
    }

    /**
     * The time, in microseconds, since which this instance has missed no change in its service.
     * {@link Long#MAX_VALUE} without the lease, or while another instance may be making unannounced
     * changes.
     */
    public long completeSince() {
        return holds() ? completeSince : Long.MAX_VALUE;
    }

    /** Ends the lease, because messages may be missed from now on. */
    public synchronized void end() {
        leaseEndNanos = nanos.getAsLong();
        completeSince = Long.MAX_VALUE;
        isNew = true;
    }

    /** Restarts after a new subscription, and drops peers that may have left meanwhile. */
    public synchronized void begin() {
        end();
        long now = nanos.getAsLong();
        peers.values().removeIf(peer -> now - peer.lastHeard() > LENGTH_NANOS);
    }

    /** Renews the lease, because this instance's own heartbeat has come back. */
    public synchronized void renew(long sentAt) {
        if (isNew) {
            settledAtNanos = nanos.getAsLong() + LENGTH_NANOS;
            isNew = false;
        }
        if (checkAndPruneSilentPeers(sentAt)) {
            completeSince = Long.MAX_VALUE;
        } else if (completeSince == Long.MAX_VALUE) {
            completeSince = Micros.of(clock.instant());
        }
        leaseEndNanos = sentAt + LENGTH_NANOS;
    }

    public synchronized void recordHeartbeat(String instance, String peerService) {
        long now = nanos.getAsLong();
        Peer known = peers.get(instance);
        peers.put(instance, new Peer(peerService, known == null ? now : known.firstHeard(), now));
    }

    /** Records a message from an older release, which does not announce callers' writes. */
    public synchronized void recordOlderVersion() {
        olderVersionUntil = nanos.getAsLong() + LENGTH_NANOS;
        completeSince = Long.MAX_VALUE;
    }

    /** Records that another instance has shut down cleanly. */
    public synchronized void recordShutdown(String instance) {
        peers.remove(instance);
    }

    /** Whether no other instance of this service is known, not even a silent one. */
    public synchronized boolean isAlone() {
        return peers.values().stream().noneMatch(peer -> peer.service().equals(service));
    }

    /** The other instances that may hold a lease, with its remaining nanoseconds. */
    public synchronized Map<String, Long> holders(Audience audience) {
        long now = nanos.getAsLong();
        Map<String, Long> holders = new HashMap<>();
        peers.forEach((instance, peer) -> {
            long remaining = peer.lastHeard() + LENGTH_NANOS - now;
            if (remaining > 0
                    && (audience == Audience.PLATFORM || peer.service().equals(service))) {
                holders.put(instance, remaining);
            }
        });
        return holders;
    }

    /**
     * Whether an instance of this service may be making unannounced changes: it is an older
     * release, or is silent because it crashed or lost Redis. Also drops silent peers that were
     * replaced, have expired, or belong to other services.
     */
    private boolean checkAndPruneSilentPeers(long now) {
        List<Peer> sameService =
                peers.values().stream().filter(peer -> peer.service().equals(service)).toList();
        boolean mayMissChanges =
                olderVersionUntil - now > 0
                        || sameService.stream().anyMatch(peer -> isSilent(peer, now));
        peers.values()
                .removeIf(peer ->
                        isSilent(peer, now)
                                && (!peer.service().equals(service)
                                        || now - peer.lastHeard() > MAX_CACHE_AGE.toNanos()
                                        || sameService.stream()
                                                .anyMatch(other ->
                                                        other.firstHeard() - peer.lastHeard()
                                                                > 0)));
        return mayMissChanges;
    }

    private static boolean isSilent(Peer peer, long now) {
        return now - peer.lastHeard() > LENGTH_NANOS;
    }
}
