package com.rechain.dao.user.spaces.voting.delegation.ranking;

import static com.rechain.dao.user.support.DelegatingMembers.SPACE;
import static com.rechain.dao.user.support.DelegatingMembers.TREASURY;
import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.platform.storage.replica.monitor.HeartbeatMonitor;
import com.rechain.dao.user.support.DelegatingMembers;
import com.rechain.dao.user.support.Person;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The ranking of delegates is computed once, and again after every change that affects it. */
@QuarkusTest
class DelegateRankingIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    @Inject MeterRegistry metrics;
    @Inject HeartbeatMonitor monitor;

    private DelegatingMembers members;
    private Person ada;
    private Person ben;
    private Person cay;
    private UUID space;

    @BeforeEach
    void createThreeMembers() {
        members = DelegatingMembers.create();
        // The replica must know the space before a request can find it.
        Instant now = Instant.now();
        Awaitility.await().atMost(SOON).until(() -> monitor.state().hasAppliedUpTo(now));
        ada = members.ada();
        ben = members.ben();
        cay = members.cay();
        space = members.space();
    }

    @Test
    void delegatesAreListedWithTheWeightTheyReceive() {
        ada.puts(space, ada, Map.of("weight", "9".repeat(38)));
        members.gives(ada, SPACE, Map.of(ben, 10_000));
        members.gives(cay, SPACE, Map.of(ben, 10_000));
        members.gives(cay, TREASURY, Map.of(ada, 10_000));

        fresh().get("/api/v1/spaces/{id}/delegates", space)
                .then()
                .statusCode(200)
                .body("items", hasSize(1))
                .body("items[0].userId", equalTo(ben.id().toString()))
                .body("items[0].delegators", equalTo(2))
                .body("items[0].received", equalTo("1" + "0".repeat(38)));
        fresh().queryParam("topic", "TREASURY")
                .get("/api/v1/spaces/{id}/delegates", space)
                .then()
                .body("items.userId", contains(ben.id().toString(), ada.id().toString()))
                .body("items[0].delegators", equalTo(1));
        given().get("/api/v1/spaces/{id}/delegates?limit=201", space).then().statusCode(400);
        given().get("/api/v1/spaces/{id}/delegates", UUID.randomUUID()).then().statusCode(404);
    }

    @Test
    void manyRequestsComputeTheRankingOnce() {
        members.gives(ada, SPACE, Map.of(ben, 10_000));
        long before = loads();

        for (int i = 1; i <= 5; i++) {
            delegates("limit", i).body("items.received", contains("101"));
            delegates("topic", "no delegation for " + i).body("items.received", contains("101"));
            delegates("proposalId", UUID.randomUUID()).body("items.received", contains("101"));
        }
        Person.create().joins(space).then().statusCode(201);
        delegates("limit", 200).body("items.received", contains("101"));

        assertThat(loads() - before).isEqualTo(1);
    }

    @Test
    void everyChangeIsVisibleAtOnce() {
        members.gives(ada, SPACE, Map.of(ben, 10_000));
        delegates("limit", 5).body("items.received", contains("101"));

        ada.puts(space, ada, Map.of("weight", "7")).then().statusCode(200);
        delegates("limit", 5).body("items.received", contains("7"));
        String token = members.gives(ada, TREASURY, Map.of(cay, 5_000)).header("Freshness-Token");
        given().header("Freshness-Token", token)
                .queryParam("topic", "treasury")
                .get("/api/v1/spaces/{id}/delegates", space)
                .then()
                .body("items.userId", contains(cay.id().toString()))
                .body("items.received", contains("4"));
        members.gives(ada, SPACE, Map.of(cay, 10_000));
        delegates("limit", 5).body("items.userId", contains(cay.id().toString()));
        members.takesBack(ada, cay).then().statusCode(204);
        delegates("limit", 5).body("items", empty());
        members.gives(ada, SPACE, Map.of(ben, 10_000));
        delegates("limit", 5).body("items.userId", contains(ben.id().toString()));
        ben.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        delegates("limit", 5).body("items", empty());
    }

    @Test
    void anExpiredDelegationLeavesTheRankingBeforeTheCacheEntryExpires() {
        members.gives(ben, SPACE, Map.of(cay, 10_000));
        Instant until = Instant.now().plusSeconds(8).truncatedTo(ChronoUnit.MICROS);
        members.givesUntil(until, ada, SPACE, Map.of(ben, 10_000)).then().statusCode(200);
        delegates("limit", 5).body("items.received", contains("101", "1"));

        Awaitility.await()
                .atMost(SOON)
                .untilAsserted(() -> delegates("limit", 5).body("items.received", contains("1")));

        assertThat(Instant.now()).isAfter(until);
    }

    @Test
    void allRoutesShowTheSameAmounts() {
        for (int weight : List.of(1, 2, 7, 100)) {
            ada.puts(space, ada, Map.of("weight", "" + weight)).then().statusCode(200);
            for (int first : List.of(1, 2_500, 3_333, 5_000, 9_998)) {
                List<Map<String, Object>> given =
                        members.gives(ada, SPACE, Map.of(ben, first, cay, 9_999 - first))
                                .path("items[0].delegates");
                Map<Object, Object> amounts = new HashMap<>();
                for (Map<String, Object> part : given) {
                    String user = (String) part.get("delegateId");
                    amounts.put(user, part.get("amount"));
                    Person delegate = user.equals(ben.id().toString()) ? ben : cay;
                    members.power(delegate)
                            .then()
                            .body("delegated.received", equalTo(part.get("amount")));
                }

                List<Map<String, Object>> ranked = delegates("limit", 5).extract().path("items");

                assertThat(ranked)
                        .hasSize(2)
                        .allSatisfy(one ->
                                assertThat(one.get("received"))
                                        .isEqualTo(amounts.get(one.get("userId"))));
            }
        }
    }

    private ValidatableResponse delegates(String parameter, Object value) {
        return given().queryParam(parameter, value)
                .get("/api/v1/spaces/{id}/delegates", space)
                .then()
                .statusCode(200);
    }

    private long loads() {
        return metrics.timer("dao.cache.load", "cache", "delegates").count();
    }
}
