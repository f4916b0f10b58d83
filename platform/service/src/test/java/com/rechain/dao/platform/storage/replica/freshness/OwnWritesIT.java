package com.rechain.dao.platform.storage.replica.freshness;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import com.rechain.dao.platform.storage.replica.monitor.HeartbeatMonitor;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaConfig;
import com.rechain.dao.test.backing.PausedReplica;
import com.rechain.dao.test.security.TestTokens;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import io.vertx.mutiny.redis.client.Redis;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests clients that send no freshness token, with a replica that applies nothing. */
@QuarkusTest
class OwnWritesIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final UUID ada = UUID.randomUUID();
    private final UUID ben = UUID.randomUUID();

    BackingServices backing;
    @Inject HeartbeatMonitor monitor;
    @Inject BestEffortRedis redis;
    @Inject Redis bare;
    @Inject PrimaryTime time;
    @Inject Announcements announcements;
    @Inject ReplicaConfig config;

    @BeforeEach
    void waitForTheReplica() {
        await().atMost(LIMIT).until(() -> monitor.state().serves(1, 1_500_000));
    }

    @Test
    void signedInCallersReadTheirOwnWritesAndOthersReadTheReplica() {
        try (PausedReplica _ = new PausedReplica(backing)) {
            String note = write(as(ada));

            assertThat(status(as(ada), note)).isEqualTo(200);
            assertThat(status(as(ben), note)).isEqualTo(404);
            assertThat(status(given(), note)).isEqualTo(404);
            assertThat(status(given().header("Authorization", "Bearer x"), note)).isEqualTo(404);
        }
    }

    @Test
    void allInstancesKnowWhoHasWritten() throws Exception {
        long before = time.earliest();
        write(as(ada));
        await().atMost(LIMIT).until(() -> anotherInstance().lastWriteOf(ada).micros() > 0);
        LastWrite there = anotherInstance().lastWriteOf(ada);

        assertThat(there.certain()).isTrue();
        assertThat(there.micros()).isBetween(before, time.latest() + 1_000_000);
        assertThat(anotherInstance().lastWriteOf(ben)).isEqualTo(LastWrite.NONE);
    }

    @Test
    void theLatestWriteCountsInAnyOrder() {
        anotherInstance().recordWrite(ada, 2_000_000_000_000_002L).join();
        anotherInstance().recordWrite(ada, 2_000_000_000_000_001L).join();

        assertThat(anotherInstance().lastWriteOf(ada).micros()).isEqualTo(2_000_000_000_000_002L);
    }

    @Test
    void withoutRedisSignedInCallersReadThePrimary() {
        backing.redis().kill();
        try (PausedReplica _ = new PausedReplica(backing)) {
            String note = write(given());

            assertThat(status(given(), note)).isEqualTo(404);
            await().atMost(LIMIT).until(() -> !announcements.lease().holds());
            assertThat(status(as(ben), note)).isEqualTo(200);
        } finally {
            backing.redis().start();
            backing.redis().awaitReady();
        }
        await().atMost(LIMIT).until(() -> anotherInstance().lastWriteOf(ada).certain());
    }

    private CallerWriteTimes anotherInstance() {
        return new CallerWriteTimes(
                redis,
                new Announcements(
                        bare, redis, Clock.systemUTC(), new SimpleMeterRegistry(), "trial-service"),
                time,
                config,
                "trial-service");
    }

    private static RequestSpecification as(UUID user) {
        return given().auth().oauth2(TestTokens.of(user));
    }

    private static String write(RequestSpecification request) {
        return request.contentType("application/json")
                .body("{\"title\":\"x\",\"count\":1}")
                .post("/trial/notes")
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    private static int status(RequestSpecification request, String note) {
        return request.get("/trial/notes/" + note).statusCode();
    }
}
