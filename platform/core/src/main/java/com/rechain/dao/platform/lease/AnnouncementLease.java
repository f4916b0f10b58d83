package com.rechain.dao.platform.lease;

import com.rechain.dao.platform.time.Micros;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether this instance has received all announcements (changes published through Redis),
 * and so may trust its in-memory caches. Each instance publishes heartbeats. Receiving its own
 * renews its lease, unless a numbered message of its service is lost. The heartbeats of others show
 * which of them may hold a lease. Thread-safe.
 */
public final class AnnouncementLease {
    /** How long the lease lasts, from the sending of the heartbeat that renewed it. */
    public static final Duration LENGTH = Duration.ofSeconds(2);

    /** The maximum time for which a value is cached in memory under the lease. */
    public static final Duration MAX_CACHE_AGE = Duration.ofMinutes(10);

    /** How long a message may be missing after its sender has counted it. Then it is a gap. */
    public static final Duration MAX_DELAY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(AnnouncementLease.class);
    private static final long LENGTH_NANOS = LENGTH.toNanos();

    private final String service;
    private final LongSupplier nanos;
    private final InstantSource clock;
    private final Map<String, Peer> peers = new HashMap<>();
    private final Map<String, ReceivedNumbers> senders = new HashMap<>();
    private volatile boolean isMissingMessages;
    private boolean isEndedByGap;
    private long gaps;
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
     * {@link Long#MAX_VALUE} without the lease, while a message is missing, or while another
     * instance may be making unannounced changes.
     */
    public long completeSince() {
        return holds() && !isMissingMessages ? completeSince : Long.MAX_VALUE;
    }

    /** Whether a message is late, or was lost and the lease has not been renewed since. */
    public boolean isMissingMessages() {
        return isMissingMessages;
    }

    /** How often a lost message has ended the lease. */
    public synchronized long gaps() {
        return gaps;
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
        senders.clear();
        long now = nanos.getAsLong();
        peers.values().removeIf(peer -> now - peer.lastHeard() > LENGTH_NANOS);
    }

    /**
     * Renews the lease, because this instance's own heartbeat has come back. If a message is lost,
     * ends the lease instead; the next heartbeat starts a new one.
     *
     * @return false after such a gap. The caller must then drop what it holds in memory
     */
    public synchronized boolean renew(long sentAt) {
        // Measured up to the sending of the heartbeat, so a pause of this process is no gap.
        long overdue = sentAt - MAX_DELAY.toNanos();
        if (senders.values().stream().anyMatch(sender -> sender.isMissingSince(overdue))) {
            endByGap();
            return false;
        }
        senders.values()
                .removeIf(sender -> sentAt - sender.lastHeardNanos() > MAX_CACHE_AGE.toNanos());
        isEndedByGap = false;
        updateMissing();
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
        return true;
    }

    /** Records that a numbered message has arrived, or that its sender has withdrawn it. */
    synchronized void recordNumber(String sender, long number) {
        numbersOf(sender).recordNumber(number, nanos.getAsLong());
        updateMissing();
    }

    /** Records that an instance of this service has published all messages up to {@code count}. */
    synchronized void recordCount(String sender, long count) {
        if (numbersOf(sender).recordCount(count, nanos.getAsLong())) {
            completeSince = Long.MAX_VALUE;
        }
        updateMissing();
    }

    /** Records the count in a shutdown notice, unless the sender belongs to another service. */
    synchronized void recordFinalCount(String sender, long count) {
        if (senders.containsKey(sender)) {
            recordCount(sender, count);
        }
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

    private ReceivedNumbers numbersOf(String sender) {
        return senders.computeIfAbsent(sender, _ -> new ReceivedNumbers());
    }

    private void updateMissing() {
        isMissingMessages =
                isEndedByGap || senders.values().stream().anyMatch(ReceivedNumbers::isMissingAny);
    }

    private void endByGap() {
        end();
        senders.values().forEach(ReceivedNumbers::skipMissing);
        isEndedByGap = true;
        gaps++;
        LOG.warn("Missed a message of {} in Redis; dropping the data cached in memory", service);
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
