package com.rechain.dao.voting.box;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.lease.AnnouncementLease;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Announces changed votes to all instances, over the Redis channel of the caches; {@link
 * CacheRegistry#observe} receives the messages. All ballots of a vote within {@link
 * #ANNOUNCE_INTERVAL} share one message. While Redis is down, other instances learn of changes
 * late.
 */
@ApplicationScoped
public class VoteChanges {
    private static final Logger LOG = Logger.getLogger(VoteChanges.class);
    private static final Duration ANNOUNCE_INTERVAL = Duration.ofMillis(200);

    private final Map<UUID, Long> unannounced = new ConcurrentHashMap<>();

    /** The time of each vote's last change, kept as long as older data may be cached. */
    private final Cache<String, Long> changes =
            Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .expireAfterWrite(AnnouncementLease.MAX_CACHE_AGE.plusMinutes(1))
                    .build();

    private final CacheRegistry caches;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("vote-changes").factory());

    VoteChanges(CacheRegistry caches) {
        this.caches = caches;
        caches.observe((tag, version) -> {
            if (tag.startsWith("vote:")) {
                changes.asMap().merge(tag, version, Math::max);
            }
        });
    }

    void start(@Observes StartupEvent event) {
        timer.scheduleWithFixedDelay(
                this::announce,
                ANNOUNCE_INTERVAL.toMillis(),
                ANNOUNCE_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent event) {
        timer.shutdownNow();
    }

    /** The tag of a vote in announcements. Invalidate it when the state of the vote has changed. */
    public static String tag(UUID proposalId) {
        return Tags.of("vote", proposalId);
    }

    /** The time of a vote's last recently announced change, in microseconds; 0 if none. */
    public long changedAt(UUID proposalId) {
        return Objects.requireNonNullElse(changes.getIfPresent(tag(proposalId)), 0L);
    }

    /**
     * Notes that ballots were committed, at {@code version} on the primary's clock. Never blocks.
     */
    public void ballotsCommitted(UUID proposalId, long version) {
        unannounced.merge(proposalId, version, Math::max);
    }

    private void announce() {
        Map<String, Long> versions = new HashMap<>();
        for (UUID proposalId : unannounced.keySet()) {
            Long version = unannounced.remove(proposalId);
            if (version != null) {
                versions.put(tag(proposalId), version);
            }
        }
        try {
            caches.announce(versions);
        } catch (RuntimeException e) {
            // An exception that leaves this method would end the schedule.
            LOG.warnf(
                    "Failed to announce new ballots; the next ones are announced: %s",
                    e.toString());
        }
    }
}
