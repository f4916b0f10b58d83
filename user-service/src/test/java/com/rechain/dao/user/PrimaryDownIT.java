package com.rechain.dao.user;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.replica.monitor.HeartbeatMonitor;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** While the primary database is down, reads work and writes are refused. */
@QuarkusTest
class PrimaryDownIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration OUTAGE = Duration.ofSeconds(7);

    BackingServices backing;
    @Inject HeartbeatMonitor monitor;

    @Test
    void withoutThePrimaryWritesAreRefusedAndReadsWork() {
        Person ada = Person.create();
        UUID space = ada.founds("PUBLIC");
        ada.asks().get("/api/v1/users/me").then().statusCode(200);
        // Wait until the replica has the new rows and caches have dropped the old responses. Both
        // happen shortly after the response to a write.
        Instant settled = Instant.now().plusSeconds(1);
        Awaitility.await().atMost(LIMIT).until(() -> shows(settled));

        backing.primary().server().kill();
        try {
            ada.sends(Map.of("slug", Person.newHandle(), "name", "Never"))
                    .post("/api/v1/spaces")
                    .then()
                    .statusCode(503)
                    .header("Retry-After", notNullValue())
                    .body("code", equalTo("unavailable"));
            // Caches cannot tell by then whether something has changed since the last heartbeat.
            Awaitility.await().atMost(LIMIT).until(() -> !shows(Instant.now().minus(OUTAGE)));
            Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(503);
            ada.refreshes(ada.refreshToken()).then().statusCode(503);
            given().get("/api/v1/spaces/{id}", space).then().statusCode(200);
            given().get("/api/v1/spaces").then().statusCode(200);
            given().get("/api/v1/spaces/{id}/delegates", space).then().statusCode(200);
            given().get("/api/v1/users/{id}", ada.id()).then().statusCode(200);
            ada.asks().get("/api/v1/users/me").then().statusCode(200);
            given().get("/.well-known/jwks.json").then().statusCode(200);
        } finally {
            backing.primary().server().start();
            backing.primary().server().awaitReady();
        }

        Awaitility.await()
                .atMost(LIMIT)
                .until(() ->
                        Person.signIn(ada.email(), PASSWORD, ada.address()).statusCode() == 200);
        assertThat(ada.founds("PUBLIC")).isNotNull();
        ada.refreshes(ada.refreshToken()).then().statusCode(200);
    }

    private boolean shows(Instant instant) {
        return monitor.state().hasAppliedUpTo(instant);
    }
}
