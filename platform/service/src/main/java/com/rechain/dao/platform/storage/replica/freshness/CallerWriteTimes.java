package com.rechain.dao.platform.storage.replica.freshness;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.Audience;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.announce.AnnouncementListener;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import com.rechain.dao.platform.storage.redis.CallBatcher;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaConfig;
import io.quarkus.runtime.BlockingOperationControl;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Records when each signed-in caller last wrote, through any instance, so that callers read their
 * own writes without sending a freshness token. Writes are announced; an instance that may have
 * missed one asks Redis.
 */
@Startup
@ApplicationScoped
public class CallerWriteTimes implements AnnouncementListener {
    private static final String WROTE = "wrote ";

    /** Time for heartbeats to arrive, and for a lagging replica to be detected. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(10);

    /** A remembered write takes about 100 bytes. */
    private static final int MAX_IN_PROCESS = 50_000;

    private final Cache<UUID, Long> inProcess;
    private final RedisWriteTimes inRedis;
    private final Announcements announcements;
    private final PrimaryTime time;
    private final long keptMicros;
    private final CallBatcher<String, Boolean> announceBatcher = new CallBatcher<>(this::announce);

    /** The time of the latest write that was evicted from the local cache. */
    private final AtomicLong lastEvictedMicros = new AtomicLong();

    CallerWriteTimes(
            BestEffortRedis redis,
            Announcements announcements,
            PrimaryTime time,
            ReplicaConfig config,
            @ConfigProperty(name = "quarkus.application.name") String service) {
        Duration kept = config.maxLag().plus(EXTRA_TIME);
        this.announcements = announcements;
        this.time = time;
        keptMicros = kept.toNanos() / 1_000;
        inProcess =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .maximumSize(MAX_IN_PROCESS)
                        .expireAfterWrite(kept.plus(AnnouncementLease.MAX_CACHE_AGE))
                        .<UUID, Long>evictionListener((_, micros, _) ->
                                lastEvictedMicros.accumulateAndGet(
                                        micros == null ? 0 : micros, Math::max))
                        .build();
        inRedis = new RedisWriteTimes(redis, service, kept);
        announcements.listen(this);
    }

    /**
     * Records that {@code caller} has just written something. Only needed for requests without an
     * access token, such as signing in; all others are recorded automatically.
     */
    public void recordWrite(UUID caller) {
        recordWrite(caller, time.latest()).join();
    }

    /**
     * Records a write by {@code caller} that was committed before {@code micros}.
     *
     * @return completes when no instance can serve the caller older data
     */
    public CompletableFuture<?> recordWrite(UUID caller, long micros) {
        inProcess.asMap().merge(caller, micros, Math::max);
        CompletableFuture<Boolean> stored = inRedis.store(caller, micros);
        return announcements.hasPeers()
                ? CompletableFuture.allOf(
                        stored, announceBatcher.submit(WROTE + caller + " " + micros))
                : CompletableFuture.completedFuture(true);
    }

    @Override
    public void onAnnouncement(String announcement) {
        if (announcement.startsWith(WROTE)) {
            String[] parts = announcement.split(" ", 3);
            inProcess.asMap().merge(UUID.fromString(parts[1]), Long.parseLong(parts[2]), Math::max);
        }
    }

    /**
     * The instant since which the caller has certainly written nothing, so that personal data with
     * a later version is current. {@link Long#MAX_VALUE} if this instance does not know.
     */
    public long unchangedSince(UUID caller) {
        long lastWriteMicros = inProcess(caller);
        return Math.max(
                lastWriteMicros,
                Math.max(lastEvictedMicros.get(), announcements.lease().completeSince()));
    }

    /** The last write of {@code caller}, if it is so recent that a replica may still lack it. */
    LastWrite lastWriteOf(UUID caller) {
        long cutoffMicros = time.earliest() - keptMicros;
        boolean isComplete = announcements.lease().completeSince() < cutoffMicros;
        long lastWriteMicros = inProcess(caller);
        if (isComplete && lastEvictedMicros.get() < cutoffMicros) {
            return lastWriteMicros < cutoffMicros ? LastWrite.NONE : LastWrite.at(lastWriteMicros);
        }
        MemoryFirst.leaveEventLoop();
        LastWrite known =
                BlockingOperationControl.isBlockingAllowed()
                        ? inRedis.find(caller).join()
                        : LastWrite.UNKNOWN;
        return lastWriteMicros < cutoffMicros ? known : known.orLater(lastWriteMicros);
    }

    private long inProcess(UUID caller) {
        return Objects.requireNonNullElse(inProcess.getIfPresent(caller), 0L);
    }

    private CompletableFuture<List<Boolean>> announce(List<String> writes) {
        return announcements
                .announce(Audience.SERVICE, writes)
                .thenApply(heard -> Collections.nCopies(writes.size(), heard));
    }
}
