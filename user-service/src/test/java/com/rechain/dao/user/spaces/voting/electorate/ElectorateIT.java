package com.rechain.dao.user.spaces.voting.electorate;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The weight of members at an instant, and the electorate that voting-service fetches. */
@QuarkusTest
class ElectorateIT {
    BackingServices backing;

    @Test
    void powerIsExplainedAtEveryInstant() {
        Person owner = Person.create();
        Person ada = Person.create();
        Instant before = Instant.now().minusSeconds(1);
        UUID space = owner.founds("PUBLIC");
        ada.joins(space);
        Instant joined = Instant.parse(power(space, ada).path("sources[0].since"));
        owner.puts(space, ada, Map.of("weight", "250"));
        Instant set = Instant.parse(power(space, ada).path("sources[0].since"));

        power(space, ada)
                .then()
                .body("weight", equalTo("250"))
                .body("sources[0].source", equalTo("SET"))
                .body("sources[0].setBy", equalTo(owner.id().toString()));
        power(space, ada, before)
                .then()
                .body("weight", equalTo("0"))
                .body("zeroBecause", equalTo("NOT_A_MEMBER"));
        power(space, ada, joined.minusNanos(1_000)).then().body("weight", equalTo("0"));
        power(space, ada, joined)
                .then()
                .body("weight", equalTo("1"))
                .body("sources[0].source", equalTo("JOINED"));
        power(space, ada, set.minusNanos(1_000)).then().body("weight", equalTo("1"));
        power(space, ada, set).then().body("weight", equalTo("250"));

        owner.puts(space, ada, Map.of("weight", "0"));
        power(space, ada).then().body("zeroBecause", equalTo("SET_TO_ZERO"));
        ada.joins(space);
        owner.puts(space, ada, Map.of("weight", "4"));
        ada.asks().post("/api/v1/spaces/{id}/leave", space);
        power(space, ada).then().body("zeroBecause", equalTo("LEFT"));
    }

    @Test
    void powerInTheFutureIsRefused() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");

        power(space, owner, Instant.now().plusSeconds(60))
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("at"));
        given().queryParam("at", "yesterday")
                .get("/api/v1/spaces/{space}/power/{user}", space, owner.id())
                .then()
                .statusCode(400);
    }

    @Test
    void theInternalWeightIsTheOneImmediatelyBeforeAnInstant() {
        InternalApi internal = new InternalApi();
        Person ada = Person.create();
        UUID space = ada.founds("PUBLIC");
        ada.puts(space, ada, Map.of("weight", "25"));
        Instant since =
                Instant.parse(
                        fresh().queryParam("explain", true)
                                .get("/api/v1/spaces/{space}/power/{user}", space, ada.id())
                                .path("sources[0].since"));

        internal.weight(space, ada.id(), since).then().statusCode(200).body("weight", equalTo("1"));
        internal.weight(space, ada.id(), since.plus(1, ChronoUnit.MICROS))
                .then()
                .body("weight", equalTo("25"));
        internal.weight(space, ada.id(), Instant.now().plusSeconds(60))
                .then()
                .body("weight", equalTo("25"));
        internal.weight(space, Ids.next(), since).then().body("weight", equalTo("0"));
        internal.weight(Ids.next(), ada.id(), since).then().statusCode(404);
    }

    @Test
    void anElectorateIsExportedPageByPageWithTheWeightsOfItsInstant() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        List<Person> members = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Person member = Person.create();
            member.joins(space);
            members.add(member);
        }
        owner.puts(space, members.get(0), Map.of("weight", "0"));
        owner.puts(space, members.get(1), Map.of("weight", "90"));
        Instant at = Instant.parse(power(space, members.get(1)).path("sources[0].since"));
        Awaitility.await().until(() -> electorate(space, at, null, 1).statusCode() == 200);
        owner.puts(space, members.get(2), Map.of("weight", "1000"));

        List<String> voters = new ArrayList<>();
        List<String> weights = new ArrayList<>();
        String after = null;
        do {
            Response page = electorate(space, at, after, 2);
            page.then().statusCode(200).body("at", equalTo(at.toString()));
            voters.addAll(page.<List<String>>path("entries.userId"));
            weights.addAll(page.<List<String>>path("entries.weight"));
            after = page.path("next");
        } while (after != null);

        assertThat(voters)
                .containsExactlyElementsOf(
                        List.of(owner, members.get(1), members.get(2), members.get(3)).stream()
                                .map(person -> person.id().toString())
                                .sorted()
                                .toList());
        assertThat(weights).containsExactlyInAnyOrder("1", "90", "1", "1");
        electorate(space, at.minusNanos(1_000), null, 100)
                .then()
                .body(
                        "entries.find { it.userId == '%s' }.weight".formatted(members.get(1).id()),
                        equalTo("1"));
    }

    @Test
    void anExportedElectorateNeverChanges() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        Instant at = Instant.now().minusMillis(1);
        Awaitility.await().until(() -> electorate(space, at, null, 10).statusCode() == 200);
        String exported = electorate(space, at, null, 10).asString();

        owner.puts(space, owner, Map.of("weight", "99"));

        assertThat(electorate(space, at, null, 10).asString()).isEqualTo(exported);
        assertThat(Instant.parse(power(space, owner).path("sources[0].since"))).isAfter(at);
    }

    @Test
    void anElectorateOfTheFutureIsRefused() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");

        electorate(space, Instant.now().plusSeconds(3600), null, 10)
                .then()
                .statusCode(409)
                .body("code", equalTo("state-conflict"));
        electorate(UUID.randomUUID(), Instant.now().minusSeconds(1), null, 10)
                .then()
                .statusCode(404);
        electorate(space, Instant.now().minusSeconds(1), null, 5_001).then().statusCode(400);
    }

    @Test
    void internalRoutesNeedTheSecret() {
        UUID space = Person.create().founds("PUBLIC");

        given().get("/internal/v1/spaces/{id}", space).then().statusCode(404);
        given().header("Dao-Internal-Secret", "guess")
                .get("/internal/v1/spaces/{id}", space)
                .then()
                .statusCode(404);
        given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/spaces/{id}", space)
                .then()
                .statusCode(200)
                .body("id", equalTo(space.toString()))
                .body("visibility", equalTo("PUBLIC"))
                .body("status", equalTo("ACTIVE"))
                .body("closedReason", nullValue())
                .body("size()", equalTo(11));
    }

    /** The current power, with all earlier writes. */
    private static Response power(UUID space, Person person) {
        return given().queryParam("explain", true)
                .header("Freshness-Token", freshnessToken())
                .get("/api/v1/spaces/{space}/power/{user}", space, person.id());
    }

    private static Response power(UUID space, Person person, Instant at) {
        return given().queryParam("explain", true)
                .queryParam("at", at.toString())
                .header("Freshness-Token", freshnessToken())
                .get("/api/v1/spaces/{space}/power/{user}", space, person.id());
    }

    private static String freshnessToken() {
        Instant now = Instant.now().plusSeconds(5);
        return "user-service=" + (now.getEpochSecond() * 1_000_000);
    }

    private Response electorate(UUID space, Instant at, String after, int limit) {
        var request =
                given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                        .queryParam("at", at.toString())
                        .queryParam("limit", limit);
        if (after != null) {
            request.queryParam("after", after);
        }
        return request.get("/internal/v1/spaces/{id}/electorate", space);
    }
}
