package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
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

    private static List<String> heardBy(TwoInstances.Instance instance) {
        List<String> heard = new CopyOnWriteArrayList<>();
        instance.registry().observe((tag, version) -> heard.add(tag + " " + version));
        return heard;
    }
}
