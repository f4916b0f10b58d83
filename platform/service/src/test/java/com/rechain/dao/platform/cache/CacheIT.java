package com.rechain.dao.platform.cache;

import static com.rechain.dao.platform.cache.CachedThing.LIMIT;
import static com.rechain.dao.platform.cache.CachedThing.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.cache.CachedThing.Caches;
import com.rechain.dao.platform.cache.redis.RedisStore;
import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.Loader;
import io.quarkus.redis.datasource.ReactiveRedisDataSource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the caches of two instances of a service that share one Redis. */
@QuarkusTest
class CacheIT {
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
    void instancesShareLoadedValues() {
        assertThat(thing.get(thing.here, 0, NOW, "a")).isEqualTo("a");
        assertThat(thing.get(thing.there, 0, NOW, "b")).isEqualTo("a");
        assertThat(thing.get(thing.here, 0, NOW, "c")).isEqualTo("a");

        assertThat(thing.loads).hasValue(1);
    }

    @Test
    void absenceIsCachedToo() {
        assertThat(thing.get(thing.here, 0, NOW, null)).isNull();
        assertThat(thing.get(thing.here, 0, NOW, "a")).isNull();
        assertThat(thing.get(thing.there, 0, NOW, "a")).isNull();

        assertThat(thing.loads).hasValue(1);
    }

    @Test
    void anInvalidationReachesTheOtherInstance() {
        thing.get(thing.here, 0, NOW, "old");
        thing.get(thing.there, 0, NOW, "old");

        thing.here.invalidate(thing.tag(), NOW + 10);

        assertThat(thing.get(thing.here, 0, NOW + 20, "new")).isEqualTo("new");
        await().atMost(LIMIT).until(() -> "new".equals(thing.get(thing.there, 0, NOW + 20, "new")));
        assertThat(thing.loads).hasValue(2);
    }

    @Test
    void anOlderEntryNeverReplacesANewerOne() {
        thing.get(thing.here, 0, NOW + 10, "new");

        assertThat(thing.get(thing.there, NOW + 5, NOW, "never loaded")).isEqualTo("new");
        thing.putIntoRedis(NOW, "old");

        assertThat(thing.get(thing.instance(remote), 0, NOW, "never loaded")).isEqualTo("new");
    }

    @Test
    void valuesReadBeforeAnInvalidationAreNotCached() {
        thing.here.invalidate(thing.tag(), NOW + 10);

        thing.get(thing.here, 0, NOW, "old");
        thing.putIntoRedis(NOW, "old");

        assertThat(thing.get(thing.there, 0, NOW + 20, "new")).isEqualTo("new");
    }

    @Test
    void readersNeverGetOlderDataThanTheyHaveSeen() {
        thing.get(thing.here, 0, NOW, "old");

        assertThat(thing.get(thing.here, NOW + 5, NOW + 10, "new")).isEqualTo("new");
        assertThat(thing.get(thing.there, 0, NOW + 10, "never loaded")).isEqualTo("new");
    }

    @Test
    void aBrokenEntryInRedisIsAMiss() {
        data.value(String.class).set(thing.at().value(), "x").await().atMost(LIMIT);

        assertThat(thing.get(thing.here, 0, NOW, "a")).isEqualTo("a");
    }

    @Test
    void invalidationsThatAreNotKnownHereAreReadFromRedis() {
        thing.get(thing.here, 0, NOW, "old");
        thing.here.invalidate(thing.tag(), NOW + 10);

        // This instance starts after the message, while Redis still has the old entry.
        Caches late = thing.instance(remote);
        thing.putIntoRedis(NOW + 5, "old");

        assertThat(thing.get(late, 0, NOW + 20, "new")).isEqualTo("new");
    }

    @Test
    void anInvalidationOfASharedTagReachesEveryKeyUnderIt() {
        String other = UUID.randomUUID().toString();
        thing.become(NOW, "old");
        thing.there.cache().get(thing.key, 0);
        thing.there.cache().get(other, 0);

        thing.here.invalidate(thing.things, NOW + 10);
        thing.become(NOW + 20, "new");

        await().atMost(LIMIT)
                .until(() -> thing.there.cache().get(thing.key, 0).version() == NOW + 20);
        await().atMost(LIMIT).until(() -> thing.there.cache().get(other, 0).version() == NOW + 20);
    }

    @Test
    void ifAllInstancesMissAKeyOneLoadsIt() throws Exception {
        CountDownLatch loading = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        thing.pauseLoads(() -> {
            loading.countDown();
            mayEnd.await();
        });
        thing.become(NOW, "a");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<CacheEntry<byte[]>> first =
                    threads.submit(() -> thing.here.cache().get(thing.key, 0));
            loading.await();
            thing.pauseLoads(() -> {});
            Future<CacheEntry<byte[]>> second =
                    threads.submit(() -> thing.there.cache().get(thing.key, 0));
            mayEnd.countDown();

            assertThat(first.get().value()).isEqualTo(second.get().value());
        }
        assertThat(thing.loads).hasValue(1);
    }

    @Test
    void ifALoadFailsAnotherInstanceCanLoad() {
        thing.pauseLoads(() -> {
            throw new IllegalStateException("no database");
        });
        assertThatIllegalStateException().isThrownBy(() -> thing.here.cache().get(thing.key, 0));
        thing.pauseLoads(() -> {});

        assertThat(data.key(String.class).exists(thing.at().lease()).await().atMost(LIMIT))
                .isFalse();
        assertThat(thing.get(thing.there, 0, NOW, "a")).isEqualTo("a");
    }

    @Test
    void valuesThatMustNotBeCachedAreLoadedForEachReader() {
        thing.get(thing.here, 0, Loader.UNCACHEABLE_VERSION, "a");
        assertThat(thing.get(thing.here, 0, Loader.UNCACHEABLE_VERSION, "b")).isEqualTo("b");
        assertThat(thing.get(thing.there, 0, NOW, "c")).isEqualTo("c");

        assertThat(thing.loads).hasValue(3);
    }

    @Test
    void twoCachesCannotHaveOneName() {
        assertThatIllegalStateException()
                .isThrownBy(() -> thing.here.registry().create(thing.spec()))
                .withMessageContaining("two");
    }
}
