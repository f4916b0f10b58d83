package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.RedisCluster;
import com.rechain.dao.platform.cache.local.CacheStatistics;
import com.rechain.dao.platform.cache.redis.RedisKeys;
import com.rechain.dao.platform.cache.redis.SharedHotKeys;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.Audience;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import com.rechain.dao.test.backing.embedded.RedisClusterResource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.Request;
import io.vertx.mutiny.redis.client.Response;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the caches on a Redis Cluster whose slots move and whose nodes fail. */
@QuarkusTest
@WithTestResource(RedisClusterResource.class)
class RedisClusterIT {
    RedisCluster cluster;
    @Inject Redis redis;
    @Inject BestEffortRedis bestEffort;
    @Inject SharedHotKeys hotKeys;
    @Inject Clock clock;

    @Test
    void keysOnAllNodesAreSharedAndInvalidated() {
        List<String> keys = Stream.generate(() -> UUID.randomUUID().toString()).limit(30).toList();
        assertThat(keys.stream().map(this::owner).distinct()).containsExactlyInAnyOrder(0, 1, 2);
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            for (String key : keys) {
                long value = two.write(key);
                assertThat(two.here.read(key)).isEqualTo(value);
                assertThat(two.there.read(key)).isEqualTo(value);
            }
            assertThat(two.loads).hasValue(keys.size());

            for (String key : keys) {
                long value = two.write(key);
                await().atMost(TwoInstances.LIMIT).until(() -> two.there.read(key) == value);
            }
            assertThat(two.loads).hasValue(2 * keys.size());
        }
    }

    @Test
    void entriesSurviveTheMoveOfTheirSlot() {
        String key = UUID.randomUUID().toString();
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            long value = two.write(key);
            two.here.read(key);

            int from = owner(key);
            cluster.move(stamp(key), from, (from + 1) % 3);
            assertThat(owner(key)).isNotEqualTo(from);

            await().atMost(TwoInstances.LIMIT)
                    .until(() -> {
                        two.there.cache().clearLocalTier();
                        int loads = two.loads.get();
                        return two.there.read(key) == value && two.loads.get() == loads;
                    });
            long next = two.write(key);
            await().atMost(TwoInstances.LIMIT).until(() -> two.there.read(key) == next);
        }
    }

    @Test
    void answersStayCorrectWithoutANodeAndAreSharedAgainWhenItIsBack() {
        String key = aKeyOf(2);
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            two.write(key);
            two.here.read(key);
            cluster.node(2).kill();
            long missed;
            try {
                missed = two.write(key);
                assertThat(two.here.read(key)).isEqualTo(missed);
            } finally {
                cluster.node(2).start();
                cluster.node(2).awaitReady();
            }

            await().atMost(TwoInstances.LIMIT).until(() -> two.there.read(key) == missed);
            await().atMost(TwoInstances.LIMIT)
                    .until(() -> {
                        two.there.cache().clearLocalTier();
                        int loads = two.loads.get();
                        return two.there.read(key) == missed && two.loads.get() == loads;
                    });
        }
    }

    @Test
    void concurrentMessagesThroughAllNodesAndAFailedAttemptAreNoGap() {
        AtomicBoolean failsOnce = new AtomicBoolean();
        BestEffortRedis failing =
                new BestEffortRedis(redis, new SimpleMeterRegistry(), TwoInstances.LIMIT) {
                    @Override
                    public @Nullable Response send(Request request) {
                        return failsOnce.getAndSet(false) ? null : super.send(request);
                    }
                };
        try (TwoInstances two = new TwoInstances(redis, failing, clock)) {
            two.awaitLeases();
            Set<String> heard = ConcurrentHashMap.newKeySet();
            two.there.registry().observe((tag, _) -> heard.add(tag));

            failsOnce.set(true);
            try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
                for (int i = 0; i < 200; i++) {
                    threads.execute(() -> publishInEveryWay(two));
                }
            }

            await().atMost(TwoInstances.LIMIT).until(() -> heard.size() == 400);
            // Longer than a missing message needs to be counted.
            await().during(AnnouncementLease.LENGTH)
                    .atMost(TwoInstances.LIMIT)
                    .until(() -> !two.there.lease().isMissingMessages());
            assertThat(two.there.lease().gaps()).isZero();
        }
    }

    private static void publishInEveryWay(TwoInstances two) {
        two.write(UUID.randomUUID().toString());
        two.here.registry().announce(Map.of("vote:" + UUID.randomUUID(), 1L));
        two.here.listener().announce(Audience.SERVICE, List.of("hello")).join();
    }

    @Test
    void hotKeysAreCountedInOneSlotPerCache() {
        RedisKeys slots = new RedisKeys("trial-" + UUID.randomUUID());
        hotKeys.add(slots, "a", Map.of("x", 3L, "y", 5L));
        hotKeys.add(slots, "a", Map.of("x", 4L));

        assertThat(hotKeys.mostRead(slots, "a", 5))
                .containsExactly(
                        new CacheStatistics.HotKey("x", 7), new CacheStatistics.HotKey("y", 5));
        assertThat(hotKeys.mostRead(slots, "b", 5)).isEmpty();
    }

    private String aKeyOf(int node) {
        return Stream.generate(() -> UUID.randomUUID().toString())
                .filter(key -> owner(key) == node)
                .findFirst()
                .orElseThrow();
    }

    private int owner(String key) {
        return cluster.ownerOf(stamp(key));
    }

    private static String stamp(String key) {
        return new RedisKeys("trial-service").stamp("thing:" + key);
    }
}
