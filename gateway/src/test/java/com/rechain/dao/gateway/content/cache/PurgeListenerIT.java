package com.rechain.dao.gateway.content.cache;

import static com.rechain.dao.gateway.support.GatewayUnderTest.VERTX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.content.cache.purge.PurgeListener;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RedisServers;
import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.embedded.RedisServer;

/** Purges through a real Redis. */
class PurgeListenerIT {
    private static final String PATH = "/api/v1/proposals";

    private final AtomicInteger responses = new AtomicInteger();
    private final int port = RedisServers.freePort();
    private final RedisServer server = RedisServers.start(port);
    private final Redis redis = Redis.createClient(VERTX, "redis://127.0.0.1:" + port);
    private final ScriptedService service =
            ScriptedService.handling(request ->
                    request.response()
                            .putHeader("Cache-Control", "public, max-age=0, s-maxage=10")
                            .putHeader("Cache-Tag", "proposals, space:1")
                            .end("response " + responses.incrementAndGet()));
    private final GatewayUnderTest gateway =
            GatewayUnderTest.builder()
                    .users(service)
                    .proposals(service)
                    .set("cache.enabled", "true")
                    .set("cache.purge-pause", "PT0.3S")
                    .redis(redis)
                    .start();

    @AfterEach
    void close() throws IOException {
        gateway.close();
        service.close();
        redis.close();
        server.stop();
    }

    @Test
    void publishedTagsArePurged() throws Exception {
        awaitSubscription(1);
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");

        publish("space:2,voting");
        publish("echo");
        awaitPurges(2);
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");
        publish("space:9,space:1");
        awaitPurges(4);

        assertThat(gateway.get(PATH).body()).isEqualTo("response 2");
    }

    @Test
    void manyPurgesOfOneTagAreCombined() {
        awaitSubscription(1);

        for (int i = 0; i < 200; i++) {
            publish("proposals");
        }

        // The first takes effect at once, the others together after the pause.
        await().until(() -> purges("tag") >= 2);
        assertThat(purges("tag")).isLessThan(20);
    }

    @Test
    void everythingIsPurgedAfterAGap() throws Exception {
        awaitSubscription(1);
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");

        server.stop();
        await().until(() -> isSubscribed() == 0);
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");
        RedisServer again = RedisServers.start(port);
        awaitSubscription(2);

        assertThat(gateway.get(PATH).body()).isEqualTo("response 2");
        again.stop();
    }

    @Test
    void theGatewayWorksWithoutRedis() throws Exception {
        server.stop();

        assertThat(gateway.get(PATH).statusCode()).isEqualTo(200);
        assertThat(gateway.get(PATH).headers().firstValue("Cache-Status")).hasValue("gateway; hit");
    }

    private void publish(String message) {
        GatewayUnderTest.await(
                redis.send(Request.cmd(Command.PUBLISH).arg(PurgeListener.CHANNEL).arg(message)));
    }

    private void awaitSubscription(int times) {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> isSubscribed() == 1 && purges("all") == times);
    }

    private void awaitPurges(int times) {
        await().until(() -> purges("tag") == times);
    }

    private double purges(String scope) {
        return gateway.registry()
                .get("dao.gateway.cache.purges")
                .tag("scope", scope)
                .counter()
                .count();
    }

    private double isSubscribed() {
        return gateway.registry().get("dao.gateway.cache.hears").gauge().value();
    }
}
