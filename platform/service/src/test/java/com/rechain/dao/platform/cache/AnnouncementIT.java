package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Command;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.RedisConnection;
import io.vertx.mutiny.redis.client.Request;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests what observers of two instances hear of changes. */
@QuarkusTest
class AnnouncementIT {
    @Inject Redis redis;
    @Inject BestEffortRedis bestEffort;
    @Inject Clock clock;

    @Test
    void everyInstanceHearsOfEachChange() {
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            List<String> here = heardBy(two.here);
            List<String> there = heardBy(two.there);

            two.here.registry().announce(Map.of("vote:1", 17L, "vote:3", 19L));

            List<String> both = List.of("vote:1 17", "vote:3 19");
            assertThat(here).containsAll(both);
            await().atMost(TwoInstances.LIMIT).until(() -> there.containsAll(both));
        }
    }

    @Test
    void anInvalidationIsHeardToo() {
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            List<String> here = heardBy(two.here);
            List<String> there = heardBy(two.there);

            two.here.registry().invalidate(18, List.of("vote:2"));

            assertThat(here).contains("vote:2 18");
            await().atMost(TwoInstances.LIMIT).until(() -> there.contains("vote:2 18"));
        }
    }

    @Test
    void aLostInvalidationEmptiesTheCachesWhileHeartbeatsArrive() {
        String key = UUID.randomUUID().toString();
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            two.awaitLeases();
            long old = two.there.read(key);
            long completeSince = two.there.lease().completeSince();

            long value = two.writeAndLoseTheMessage(key, bestEffort);
            assertThat(value).isNotEqualTo(old);

            await().atMost(TwoInstances.LIMIT).until(() -> two.there.read(key) == value);
            assertThat(two.there.lease().gaps()).isEqualTo(1);
            assertThat(two.there.lease().completeSince()).isGreaterThan(completeSince);
            await().atMost(TwoInstances.LIMIT).until(two.there.lease()::holds);
        }
    }

    @Test
    void olderReleasesGetEveryInvalidationWithoutANumber() {
        List<String> raw = new CopyOnWriteArrayList<>();
        RedisConnection old = redis.connectAndAwait();
        try (TwoInstances two = new TwoInstances(redis, bestEffort, clock)) {
            old.handler(push -> raw.add(push.get(2).toString()));
            old.sendAndAwait(Request.cmd(Command.SUBSCRIBE).arg(two.here.listener().channel()));
            await().atMost(TwoInstances.LIMIT).until(() -> !raw.isEmpty());

            two.here.registry().invalidate(20, List.of("vote:4"));
            two.here.registry().announce(Map.of("vote:5", 21L, "vote:6", 22L));

            await().atMost(TwoInstances.LIMIT)
                    .until(() -> raw.containsAll(List.of("20 vote:4", "21 vote:5", "22 vote:6")));
        } finally {
            old.closeAndAwait();
        }
    }

    private static List<String> heardBy(TwoInstances.Instance instance) {
        List<String> heard = new CopyOnWriteArrayList<>();
        instance.registry().observe((tag, version) -> heard.add(tag + " " + version));
        return heard;
    }
}
