package com.rechain.dao.user.identity.login.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.test.backing.embedded.RedisClusterResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.core.Vertx;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Attempts to sign in, counted by all instances together on a Redis Cluster. The test has its own
 * client, which saves a boot; {@code RedisClusterIT} tests the settings that connect a service to a
 * cluster.
 */
@QuarkusTest
class SharedAttemptsIT {
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final int LIMIT = 10;
    private static final RedisClusterResource CLUSTER = new RedisClusterResource();

    private static Vertx vertx;
    private static Redis redis;

    @Inject LoginConfig config;

    private RedisAttemptCounter attempts;

    @BeforeAll
    static void startTheCluster() {
        vertx = Vertx.vertx();
        String hosts = CLUSTER.start().get("quarkus.redis.hosts");
        RedisOptions options = new RedisOptions().setType(RedisClientType.CLUSTER);
        Stream.of(hosts.split(",")).forEach(options::addConnectionString);
        redis = Redis.createClient(vertx, options);
    }

    @AfterAll
    static void stopTheCluster() {
        vertx.closeAndAwait();
        CLUSTER.stop();
    }

    @BeforeEach
    void countOnTheCluster() {
        attempts = new RedisAttemptCounter(redis, config);
    }

    @Test
    void everyNodeCounts() {
        String[] everywhere =
                IntStream.range(0, 60).mapToObj(i -> "probe:" + i).toArray(String[]::new);
        await().atMost(Duration.ofSeconds(20)).until(() -> counts(0, everywhere).isPresent());

        for (int i = 0; i < 30; i++) {
            String key = "pair:" + UUID.randomUUID();
            assertThat(count(1, key)).contains(1L);
            assertThat(count(2, key)).contains(2L);
            attempts.delete(List.of(AttemptDelete.one(key, 2), AttemptDelete.one(key, 2)));
            assertThat(count(3, key)).contains(2L);
            String other = "client:" + UUID.randomUUID();
            assertThat(count(3, other)).contains(1L);
            attempts.delete(List.of(AttemptDelete.all(key), AttemptDelete.one(other, 3)));
            assertThat(counts(4, key, other)).contains(List.of(1L, 1L));
        }
    }

    @Test
    void aSetStopsGrowingAtTheLimit() {
        String key = "pair:" + UUID.randomUUID();
        await().atMost(Duration.ofSeconds(20)).until(() -> count(0, key).isPresent());
        attempts.delete(List.of(AttemptDelete.all(key)));

        for (int i = 1; i <= LIMIT + 5; i++) {
            assertThat(count(i, key)).contains(Math.min(i, LIMIT + 1L));
        }
        attempts.delete(List.of(AttemptDelete.one(key, LIMIT + 1)));
        assertThat(count(100, key)).as("was never kept").contains(LIMIT + 1L);
        attempts.delete(List.of(AttemptDelete.one(key, 1)));
        assertThat(count(101, key)).contains((long) LIMIT);
    }

    private Optional<Long> count(long attempt, String key) {
        return counts(attempt, key).map(List::getFirst);
    }

    private Optional<List<Long>> counts(long attempt, String... keys) {
        List<AttemptLimit> limits =
                Stream.of(keys).map(key -> new AttemptLimit(key, LIMIT)).toList();
        return attempts.add(attempt, limits, WINDOW)
                .map(counts -> counts.stream().map(AttemptCount::attempts).toList());
    }
}
