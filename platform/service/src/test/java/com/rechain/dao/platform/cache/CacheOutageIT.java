package com.rechain.dao.platform.cache;

import static com.rechain.dao.platform.cache.CachedThing.LIMIT;
import static com.rechain.dao.platform.cache.CachedThing.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.cache.CachedThing.Caches;
import com.rechain.dao.platform.cache.redis.RedisStore;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.redis.datasource.ReactiveRedisDataSource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the caches of two instances while the Redis that they share is away. */
@QuarkusTest
class CacheOutageIT {
    BackingServices backing;
    @Inject ReactiveRedisDataSource data;
    @Inject Redis redis;
    @Inject RedisStore remote;
    private CachedThing thing;

    @BeforeEach
    void start() {
        thing = new CachedThing(redis, remote);
    }

    @AfterEach
    void stop() {
        thing.close();
    }

    @Test
    void withoutRedisInstancesLoadForThemselvesAndCatchUpLater() {
        thing.get(thing.here, 0, NOW, "old");
        thing.get(thing.there, 0, NOW, "old");
        backing.redis().kill();
        try {
            thing.here.invalidate(thing.tag(), NOW + 10);
            assertThat(thing.get(thing.here, 0, NOW + 20, "new")).isEqualTo("new");
            assertThat(thing.get(thing.here, 0, NOW + 20, "never loaded")).isEqualTo("new");
        } finally {
            backing.redis().start();
            backing.redis().awaitReady();
        }

        await().atMost(LIMIT).until(() -> "new".equals(thing.get(thing.there, 0, NOW + 20, "new")));
    }

    @Test
    void aHangingRedisCostsLittleAndLosesNoInvalidation() {
        Duration usual = Duration.ofMillis(100);
        Caches here =
                thing.instance(
                        new RedisStore(
                                new BestEffortRedis(redis, new SimpleMeterRegistry(), usual)));
        await().atMost(LIMIT).until(() -> here.listener().isReceiving());
        thing.get(here, 0, NOW, "old");
        thing.get(thing.there, 0, NOW, "old");
        backing.redis().pause();
        try {
            here.invalidate(thing.tag(), NOW + 10);
            long started = System.nanoTime();
            for (int i = 0; i < 200; i++) {
                String other = UUID.randomUUID().toString();
                thing.become(NOW, "x");
                here.cache().get(other, 0);
            }
            assertThat(Duration.ofNanos(System.nanoTime() - started))
                    .as("200 time-outs would take 20 s")
                    .isLessThan(Duration.ofSeconds(5));
        } finally {
            backing.redis().resume();
        }

        await().atMost(LIMIT).until(() -> "new".equals(thing.get(thing.there, 0, NOW + 20, "new")));
        assertThat(thing.get(thing.instance(remote), 0, NOW + 20, "new")).isEqualTo("new");
    }

    @Test
    void afterAGapInTheMessagesOldEntriesAreNotReturned() {
        thing.get(thing.there, 0, NOW, "old");
        data.key(String.class).del(thing.at().value()).await().atMost(LIMIT);
        backing.redis().kill();
        backing.redis().start();
        backing.redis().awaitReady();

        await().atMost(LIMIT).until(() -> "new".equals(thing.get(thing.there, 0, NOW + 1, "new")));
    }
}
