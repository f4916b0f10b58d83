package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.RedisSentinels;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import com.rechain.dao.platform.time.Micros;
import com.rechain.dao.test.backing.embedded.RedisSentinelsResource;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the caches on a Redis with failover. */
@QuarkusTest
@WithTestResource(RedisSentinelsResource.class)
class RedisSentinelIT {
    RedisSentinels sentinels;
    @Inject Redis redis;
    @Inject BestEffortRedis bestEffort;
    @Inject Clock clock;

    @Test
    void readsContinueDuringAFailoverAndNeverReturnOldData() {
        String key = UUID.randomUUID().toString();
        int before = sentinels.masterPort();
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            two.awaitLeases();
            long value = two.write(key);
            assertThat(two.here.read(key)).isEqualTo(value);
            assertThat(two.there.read(key)).isEqualTo(value);
            assertThat(two.loads).hasValue(1);
            List<TwoInstances.Instance> both = List.of(two.here, two.there);
            String untouched = UUID.randomUUID().toString();
            both.forEach(instance -> instance.read(untouched));
            assertThat(both).allMatch(instance -> holdsInMemory(instance, untouched));

            long failedAt = Micros.of(Instant.now());
            sentinels.primary().kill();
            // This invalidation reaches the others only after the failover.
            long missed = two.write(key);
            assertThat(two.here.read(key)).isEqualTo(missed);

            await().atMost(TwoInstances.LIMIT)
                    .until(() -> {
                        two.here.read(key);
                        return sentinels.masterPort() != before;
                    });
            await().atMost(TwoInstances.LIMIT).until(() -> two.there.read(key) == missed);
            await().atMost(TwoInstances.LIMIT)
                    .until(() ->
                            two.here.listener().isReceiving()
                                    && two.there.listener().isReceiving());

            await("the new primary is used")
                    .atMost(TwoInstances.LIMIT)
                    .until(() -> isSharedAgain(two, key));

            two.awaitLeases();
            assertThat(both).noneMatch(instance -> holdsInMemory(instance, untouched));
            assertThat(both).allMatch(instance -> instance.lease().completeSince() > failedAt);
        }
    }

    private static boolean holdsInMemory(TwoInstances.Instance instance, String key) {
        return instance.cache().getIfInMemory(key).isPresent();
    }

    /** Whether one instance finds what the other has loaded after a change. */
    private static boolean isSharedAgain(TwoInstances two, String key) {
        long next = two.write(key);
        await().atMost(TwoInstances.LIMIT).until(() -> two.there.read(key) == next);
        int loads = two.loads.get();
        return two.here.read(key) == next && two.loads.get() == loads;
    }
}
