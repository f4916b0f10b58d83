package com.rechain.dao.platform.cache;

import com.rechain.dao.platform.cache.local.TagInvalidationTimes;
import com.rechain.dao.platform.cache.redis.InvalidationCommand;
import com.rechain.dao.platform.cache.redis.RedisKeys;
import com.rechain.dao.platform.cache.redis.RedisStore;
import com.rechain.dao.platform.cache.redis.SharedTier;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.InvalidationMessage;
import com.rechain.dao.platform.lease.SentNumbers;
import com.rechain.dao.platform.storage.announce.AnnouncementListener;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.time.Micros;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Creates the caches of a service from their declarations, finds them by name, and invalidates
 * their entries.
 */
@Startup
@ApplicationScoped
public class CacheRegistry implements AnnouncementListener {
    /** The Redis channel that notifies the gateways ("edge") of changed, comma-separated tags. */
    public static final String EDGE_CHANNEL = "dao:edge:purge";

    private final Map<String, TieredCache<?, ?>> caches = new ConcurrentSkipListMap<>();
    private final TagInvalidationTimes invalidationTimes = new TagInvalidationTimes();
    private final List<ObjLongConsumer<String>> observers = new CopyOnWriteArrayList<>();
    private final RedisStore remote;
    private final MeterRegistry metrics;
    private final Clock clock;
    private final RedisKeys keys;
    private final String channel;
    private final SentNumbers numbers;
    private final AnnouncementLease lease;
    private final Timer remoteStaleness;
    private volatile Consumer<TieredCache<?, ?>> afterFlush = _ -> {};

    CacheRegistry(
            RedisStore remote,
            Announcements announcements,
            MeterRegistry metrics,
            Clock clock,
            @ConfigProperty(name = "quarkus.application.name") String service) {
        this.remote = remote;
        this.metrics = metrics;
        this.clock = clock;
        keys = new RedisKeys(service);
        channel = announcements.channel();
        numbers = announcements.numbers();
        lease = announcements.lease();
        remoteStaleness = metrics.timer("dao.cache.staleness", "cache", "all", "tier", "redis");
        announcements.listen(this);
    }

    /**
     * Creates the cache that {@code spec} declares.
     *
     * @throws IllegalStateException if there is already a cache with this name
     */
    public <K, V> TieredCache<K, V> create(CacheSpec<K, V> spec) {
        Optional<SharedTier<K, V>> shared =
                spec.values()
                        .codec()
                        .map(_ -> new SharedTier<>(spec, remote, invalidationTimes, keys, clock));
        TieredCache<K, V> cache =
                new TieredCache<>(
                        spec, shared, invalidationTimes, lease::completeSince, clock, metrics);
        if (caches.putIfAbsent(spec.name(), cache) != null) {
            throw new IllegalStateException("two caches are named " + spec.name());
        }
        return cache;
    }

    /**
     * Invalidates all entries with one of {@code tags}, in all instances, as of {@code version}:
     * the primary's time after the commit that changed them. Call it after the commit, never
     * before. If Redis is down, the other instances and the edge are notified when it is back.
     */
    public void invalidate(long version, Collection<String> tags) {
        List<InvalidationMessage> invalidations =
                tags.stream().map(tag -> new InvalidationMessage(version, tag)).toList();
        // Apply all tags locally first, so that a space that was just hidden does not linger in a
        // list.
        invalidations.forEach(this::apply);
        invalidations.forEach(this::publish);
    }

    /**
     * Notifies the observers in all instances, with one Redis command, of changes that need no
     * immediate invalidation. If Redis is down, the other instances are notified when it is back.
     *
     * @param versions the time of the change, by tag
     */
    public void announce(Map<String, Long> versions) {
        List<InvalidationCommand> changes = new ArrayList<>();
        versions.forEach((tag, version) -> {
            InvalidationMessage change = new InvalidationMessage(version, tag);
            notifyObservers(change);
            changes.add(
                    new InvalidationCommand(
                            change, keys.stamp(tag), channel, numbers, Optional.empty()));
        });
        remote.publish(changes);
    }

    /**
     * Calls {@code observer} with the tag and the version of every invalidation and every
     * announcement, of all instances. It may be called twice for the same one, and must not block.
     */
    public void observe(ObjLongConsumer<String> observer) {
        observers.add(observer);
    }

    private void notifyObservers(InvalidationMessage change) {
        observers.forEach(observer -> observer.accept(change.tag(), change.version()));
    }

    private void publish(InvalidationMessage invalidation) {
        String tag = invalidation.tag();
        boolean published =
                remote.invalidate(
                        new InvalidationCommand(
                                invalidation, keys.stamp(tag), channel, numbers, edgeChannel(tag)));
        if (published) {
            long micros = Micros.of(clock.instant()) - invalidation.version();
            remoteStaleness.record(Math.max(0, micros), TimeUnit.MICROSECONDS);
        }
    }

    /** Whether a cache recently returned an invalidated value while the primary was down. */
    public boolean hasServedStaleData() {
        return invalidationTimes.hadRecentStaleRead();
    }

    /** Whether an invalidation is late or lost, so that the caches may return old values. */
    public boolean isMissingInvalidations() {
        return lease.isMissingMessages();
    }

    List<TieredCache<?, ?>> all() {
        return List.copyOf(caches.values());
    }

    Optional<TieredCache<?, ?>> find(String name) {
        return Optional.ofNullable(caches.get(name));
    }

    /** Invalidates entries in this process only, for a change that all instances receive. */
    public void invalidateLocally(long version, String tag) {
        apply(new InvalidationMessage(version, tag));
    }

    @Override
    public void onAnnouncement(String announcement) {
        InvalidationMessage.read(announcement).ifPresent(this::apply);
    }

    @Override
    public void onGap() {
        clearLocalTiers();
    }

    @Override
    public void onSubscribed() {
        remote.requeueRecent();
    }

    @Override
    public void everySecond() {
        remote.sendUnsent();
    }

    RedisKeys redisKeys() {
        return keys;
    }

    void apply(InvalidationMessage invalidation) {
        // Recorded before entries are dropped, so that loads that are running now take it into
        // account.
        invalidationTimes.recordInvalidation(invalidation.tag(), invalidation.version());
        caches.values()
                .forEach(cache -> cache.invalidate(invalidation.tag(), invalidation.version()));
        caches.values().stream()
                .filter(cache -> cache.isFlushedBy(invalidation.tag()))
                .forEach(afterFlush);
        notifyObservers(invalidation);
    }

    /** Calls {@code listener} with each cache that was flushed. */
    void afterFlush(Consumer<TieredCache<?, ?>> listener) {
        afterFlush = listener;
    }

    /** Invalidates all entries of the cache {@code name}, in all instances. */
    void flush(String name) {
        purge(Tags.ofCache(name));
    }

    /** Invalidates all entries with {@code tag}, in all instances, although nothing has changed. */
    void purge(String tag) {
        invalidate(Micros.of(clock.instant()), List.of(tag));
    }

    /**
     * Empties the caches of this process. Needed after a gap in the messages, when invalidations
     * may have been missed.
     */
    void clearLocalTiers() {
        invalidationTimes.clearKnown();
        caches.values().forEach(TieredCache::clearLocalTier);
    }

    private Optional<String> edgeChannel(String tag) {
        String kind = Tags.kind(tag);
        return caches.values().stream().anyMatch(cache -> cache.spec().edgeTags().contains(kind))
                ? Optional.of(EDGE_CHANNEL)
                : Optional.empty();
    }
}
