package com.rechain.dao.platform.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.cache.redis.InvalidationCommand;
import com.rechain.dao.platform.cache.redis.RedisStore;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Codec;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.InvalidationMessage;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.time.Micros;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.mutiny.redis.client.Redis;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Two processes of a service that share one Redis, and a database that counts how often it is read.
 */
final class TwoInstances implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(40);

    final AtomicInteger loads = new AtomicInteger();
    final Instance here;
    final Instance there;
    private final AtomicLong written = new AtomicLong();
    private final Clock clock;

    /** The cache components of one process. */
    record Instance(
            CacheRegistry registry, TieredCache<String, byte[]> cache, Announcements listener) {
        long read(String key) {
            return Long.parseLong(new String(cache.get(key, 0).find().orElseThrow(), UTF_8));
        }

        AnnouncementLease lease() {
            return listener.lease();
        }

        private boolean isComplete() {
            return lease().isSettled() && lease().completeSince() != Long.MAX_VALUE;
        }
    }

    TwoInstances(Redis redis, BestEffortRedis bestEffort, Clock clock) {
        this.clock = clock;
        here = instance(redis, new RedisStore(bestEffort));
        there = instance(redis, new RedisStore(bestEffort));
        await().atMost(LIMIT)
                .until(() -> here.listener().isReceiving() && there.listener().isReceiving());
    }

    /**
     * Commits a new value and invalidates the old one, as a use case does. Returns the new value.
     */
    long write(String key) {
        long value = written.incrementAndGet();
        here.registry().invalidate(Micros.of(clock.instant()), List.of("thing:" + key));
        return value;
    }

    /** Waits until both instances have the lease and check each other's numbers. */
    void awaitLeases() {
        await().atMost(LIMIT).until(() -> here.isComplete() && there.isComplete());
    }

    /** Commits a new value whose invalidation reaches Redis, but no subscriber. */
    long writeAndLoseTheMessage(String key, BestEffortRedis redis) {
        long value = written.incrementAndGet();
        String tag = "thing:" + key;
        new RedisStore(redis)
                .invalidate(
                        new InvalidationCommand(
                                new InvalidationMessage(Micros.of(clock.instant()), tag),
                                here.registry().redisKeys().stamp(tag),
                                "without-subscribers",
                                here.listener().numbers(),
                                Optional.empty()));
        return value;
    }

    @Override
    public void close() {
        here.listener().stop(new ShutdownEvent());
        there.listener().stop(new ShutdownEvent());
    }

    private Instance instance(Redis redis, RedisStore remote) {
        Announcements listener =
                new Announcements(
                        redis,
                        new BestEffortRedis(
                                redis, new SimpleMeterRegistry(), Duration.ofSeconds(2)),
                        Clock.systemUTC(),
                        new SimpleMeterRegistry(),
                        "trial-service");
        CacheRegistry registry =
                new CacheRegistry(
                        remote, listener, new SimpleMeterRegistry(), clock, "trial-service");
        // Not the name in CachedThing: its stamps in the same Redis come from a fixed clock.
        TieredCache<String, byte[]> cache =
                registry.create(
                        CacheSpec.<String, byte[]>named("pair")
                                .keyedBy("a name", text -> text)
                                .sharing("what was written last", Codec.BYTES)
                                .expiringAfter(Duration.ofMinutes(10))
                                .limitedToBytes(10_000_000)
                                .taggedBy(name -> List.of("thing:" + name, "things"))
                                .loadedBy((_, _) -> load())
                                .build());
        listener.start(new StartupEvent());
        return new Instance(registry, cache, listener);
    }

    private Versioned<Optional<byte[]>> load() {
        loads.incrementAndGet();
        long now = Micros.of(clock.instant());
        return new Versioned<>(now, Optional.of(Long.toString(written.get()).getBytes(UTF_8)));
    }
}
