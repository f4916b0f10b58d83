package com.rechain.dao.gateway.content.page.memory;

import static com.rechain.dao.gateway.support.GatewayUnderTest.VERTX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.channel.ChannelListener;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.support.RedisServers;
import com.rechain.dao.platform.lease.AnnouncementChannels;
import com.rechain.dao.platform.lease.SentNumbers;
import io.vertx.core.Context;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.embedded.RedisServer;

/** The gateway's lease on a real Redis. The test plays an instance of proposal-service. */
class LostMessageIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final String CHANNEL = AnnouncementChannels.ofService(Service.PROPOSAL.label());

    private final int port = RedisServers.freePort();
    private final RedisServer server = RedisServers.start(port);
    private final Redis redis = Redis.createClient(VERTX, "redis://127.0.0.1:" + port);
    private final Context loop = VERTX.getOrCreateContext();
    private final PageInvalidations changes = new PageInvalidations(System::nanoTime);
    private final ChannelListener listener =
            new ChannelListener(
                    VERTX, redis, new CacheLeaseSubscriber(changes, this::publish).subscribers());
    private final SentNumbers numbers = new SentNumbers("proposals-1");
    private long heartbeats;

    @BeforeEach
    void start() {
        loop.runOnContext(_ -> listener.start());
        heartbeats =
                VERTX.setPeriodic(
                        200,
                        _ -> {
                            publish(CHANNEL, numbers.nextCount());
                            publish(
                                    AnnouncementChannels.PLATFORM,
                                    "beat proposals-1 0 proposal-service");
                        });
    }

    @AfterEach
    void stop() throws IOException {
        VERTX.cancelTimer(heartbeats);
        CompletableFuture.runAsync(listener::stop, task -> loop.runOnContext(_ -> task.run()))
                .join();
        redis.close();
        server.stop();
    }

    @Test
    void aLostInvalidationEndsTheOlderPartsOfItsServiceWhileHeartbeatsArrive() {
        await().atMost(LIMIT).until(changes.lease(Service.PROPOSAL)::isSettled);
        await().atMost(LIMIT).until(() -> isCurrent(Service.PROPOSAL, changes.now()));
        long fetchedAt = changes.now();

        numbers.finish(numbers.take());

        await().atMost(LIMIT).until(() -> changes.gaps() == 1);
        await().atMost(LIMIT).until(() -> isCurrent(Service.PROPOSAL, changes.now()));
        assertThat(isCurrent(Service.PROPOSAL, fetchedAt)).isFalse();
        await().atMost(LIMIT).until(() -> isCurrent(Service.VOTING, fetchedAt));
    }

    private boolean isCurrent(Service service, long fetchedAt) {
        return changes.isCurrent(service, fetchedAt, List.of("proposal:1"));
    }

    private void publish(String channel, String message) {
        redis.send(Request.cmd(Command.PUBLISH).arg(channel).arg(message));
    }
}
