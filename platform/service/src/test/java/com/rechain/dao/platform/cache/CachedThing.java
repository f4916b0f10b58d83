package com.rechain.dao.platform.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.cache.redis.RedisKeys;
import com.rechain.dao.platform.cache.redis.RedisStore;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Codec;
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
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A thing that two instances of a service cache. They share one Redis, and load what the test
 * chooses.
 */
final class CachedThing implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(20);
    static final long NOW = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli() * 1_000;

    final String key = UUID.randomUUID().toString();

    /** A tag that this thing shares with others. */
    final String things = "things:" + UUID.randomUUID();

    final AtomicInteger loads = new AtomicInteger();
    final Caches here;
    final Caches there;
    private final AtomicReference<Versioned<Optional<byte[]>>> source =
            new AtomicReference<>(loaded(NOW, null));
    private final AtomicReference<Pause> slow = new AtomicReference<>(() -> {});
    private final List<Caches> instances = new ArrayList<>();
    private final Redis redis;
    private final RedisStore remote;

    /** Starts both instances, and waits until Redis answers in time. */
    CachedThing(Redis redis, RedisStore remote) {
        this.redis = redis;
        this.remote = remote;
        here = instance(remote);
        there = instance(remote);
        await().atMost(LIMIT)
                .until(() -> here.listener().isReceiving() && there.listener().isReceiving());
        await().atMost(LIMIT).until(this::redisAnswersInTime);
    }

    /** Blocks a load until the test releases it. */
    interface Pause {
        void await() throws InterruptedException;

        default void run() {
            try {
                await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** The cache components of one process. */
    record Caches(
            CacheRegistry registry, TieredCache<String, byte[]> cache, Announcements listener) {
        void invalidate(String tag, long version) {
            registry.invalidate(version, List.of(tag));
        }
    }

    /** The tag of this thing alone. */
    String tag() {
        return "thing:" + key;
    }

    /** Where Redis has this thing. */
    RedisKeys.Entry at() {
        return new RedisKeys("trial-service").entry(tag(), "two", key);
    }

    /** Puts an entry into Redis, as an instance does after a load. */
    void putIntoRedis(long version, String value) {
        remote.put(at(), version, Optional.of(value.getBytes(UTF_8)), Duration.ofMinutes(1));
    }

    /** Starts another instance. */
    Caches instance(RedisStore tier) {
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
                        tier,
                        listener,
                        new SimpleMeterRegistry(),
                        Clock.fixed(Micros.toInstant(NOW), ZoneOffset.UTC),
                        "trial-service");
        TieredCache<String, byte[]> cache = registry.create(spec());
        listener.start(new StartupEvent());
        instances.add(new Caches(registry, cache, listener));
        return instances.getLast();
    }

    CacheSpec<String, byte[]> spec() {
        return CacheSpec.<String, byte[]>named("two")
                .keyedBy("a thing's name", text -> text)
                .sharing("what it is", Codec.BYTES)
                .expiringAfter(Duration.ofMinutes(10))
                .limitedToBytes(10_000_000)
                .taggedBy(name -> List.of("thing:" + name, things))
                .purgingAtTheEdge("thing", "things")
                .loadedBy((_, _) -> {
                    loads.incrementAndGet();
                    slow.get().run();
                    return source.get();
                })
                .build();
    }

    /** Chooses what loads find from now on. */
    void become(long version, String value) {
        source.set(loaded(version, value));
    }

    /** Makes loads wait, or fail, from now on. */
    void pauseLoads(Pause pause) {
        slow.set(pause);
    }

    /** The value that an instance answers with. It finds {@code value} if it has to load. */
    String get(Caches instance, long freshness, long version, String value) {
        become(version, value);
        byte[] bytes = instance.cache().get(key, freshness).value();
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    /** After a failure, Redis is not used for a second. */
    private boolean redisAnswersInTime() {
        RedisKeys.Entry probe =
                new RedisKeys("trial-service").entry("probe:" + key, "two", "probe");
        remote.put(probe, NOW, Optional.of("probe".getBytes(UTF_8)), Duration.ofMinutes(1));
        return remote.find(probe, 0, 0) instanceof RedisStore.RedisLookup.StoredEntry;
    }

    private static Versioned<Optional<byte[]>> loaded(long version, String value) {
        return new Versioned<>(
                version, Optional.ofNullable(value).map(text -> text.getBytes(UTF_8)));
    }

    @Override
    public void close() {
        // Each instance has its own connection, and there are not many.
        instances.forEach(instance -> instance.listener().stop(new ShutdownEvent()));
    }
}
