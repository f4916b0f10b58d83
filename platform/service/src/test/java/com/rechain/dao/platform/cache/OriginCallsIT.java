package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Counts how often the database is read when many readers request data that is being written. */
@QuarkusTest
class OriginCallsIT {
    private static final int WRITES = 100;
    private static final int READERS = 8;
    // The readers pause, to leave processor time to the writers.
    private static final long PACE_NANOS = 200_000;

    @Inject Redis redis;
    @Inject BestEffortRedis bestEffort;
    @Inject Clock clock;

    @Test
    void afterAWriteOneOfManyReadersLoads() {
        String key = UUID.randomUUID().toString();
        AtomicBoolean over = new AtomicBoolean();
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock);
                ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < READERS; i++) {
                TwoInstances.Instance instance = i % 2 == 0 ? two.here : two.there;
                readers.submit(() -> {
                    while (!over.get()) {
                        instance.read(key);
                        LockSupport.parkNanos(PACE_NANOS);
                    }
                });
            }
            for (int i = 0; i < WRITES; i++) {
                long written = two.write(key);
                await().atMost(TwoInstances.LIMIT)
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() ->
                                two.here.read(key) == written && two.there.read(key) == written);
            }
            over.set(true);

            // One load for each write, and a few more if Redis was too slow.
            assertThat(two.loads.get()).isBetween(WRITES, WRITES + WRITES / 10);
        } finally {
            over.set(true);
        }
    }
}
