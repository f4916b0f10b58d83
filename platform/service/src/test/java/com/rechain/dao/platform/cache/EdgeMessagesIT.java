package com.rechain.dao.platform.cache;

import static com.rechain.dao.platform.cache.CachedThing.LIMIT;
import static com.rechain.dao.platform.cache.CachedThing.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.cache.redis.RedisStore;
import io.quarkus.redis.datasource.ReactiveRedisDataSource;
import io.quarkus.redis.datasource.pubsub.ReactivePubSubCommands;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the gateway is told about changes. */
@QuarkusTest
class EdgeMessagesIT {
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
    void theEdgeIsToldOnlyAboutTagsThatAnswersCarryThere() {
        List<String> heard = new CopyOnWriteArrayList<>();
        try (var _ = listening(CacheRegistry.EDGE_CHANNEL, heard)) {
            List.of(thing.tag(), "inner:" + thing.key, thing.things)
                    .forEach(tag -> thing.here.invalidate(tag, NOW + 10));

            await().atMost(LIMIT).until(() -> heard.contains(thing.things));
        }
        assertThat(heard).contains(thing.tag()).doesNotContain("inner:" + thing.key);
    }

    @Test
    void theEdgeGetsMissedInvalidationsWhenRedisIsBack() {
        // A paused Redis keeps the connection of the edge.
        List<String> heard = new CopyOnWriteArrayList<>();
        try (var _ = listening(CacheRegistry.EDGE_CHANNEL, heard)) {
            backing.redis().pause();
            try {
                thing.here.invalidate(thing.tag(), NOW + 10);
            } finally {
                backing.redis().resume();
            }

            await().atMost(LIMIT).until(() -> heard.contains(thing.tag()));
        }
    }

    /** Collects the messages on {@code channel} from now on. */
    private Closing listening(String channel, List<String> heard) {
        ReactivePubSubCommands<String> pubsub = data.pubsub(String.class);
        ReactivePubSubCommands.ReactiveRedisSubscriber subscriber =
                pubsub.subscribe(channel, heard::add).await().atMost(LIMIT);
        await().atMost(LIMIT)
                .until(() -> {
                    data.pubsub(String.class).publish(channel, "probe").await().indefinitely();
                    return heard.contains("probe");
                });
        return () -> subscriber.unsubscribe().await().atMost(LIMIT);
    }

    private interface Closing extends AutoCloseable {
        @Override
        void close();
    }
}
