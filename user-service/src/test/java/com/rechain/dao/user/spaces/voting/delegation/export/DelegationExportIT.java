package com.rechain.dao.user.spaces.voting.delegation.export;

import static com.rechain.dao.user.support.DelegatingMembers.SPACE;
import static com.rechain.dao.user.support.DelegatingMembers.TREASURY;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.user.support.DelegatingMembers;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The export of delegations for voting-service. */
@QuarkusTest
class DelegationExportIT {
    BackingServices backing;

    private DelegatingMembers members;
    private Person ada;
    private Person ben;
    private Person cay;
    private UUID space;

    @BeforeEach
    void createThreeMembers() {
        members = DelegatingMembers.create();
        ada = members.ada();
        ben = members.ben();
        cay = members.cay();
        space = members.space();
    }

    @Test
    void delegationsEndWhenAMemberLeavesAndDoNotComeBack() {
        members.gives(ada, SPACE, Map.of(ben, 10_000));
        members.gives(ben, SPACE, Map.of(cay, 10_000));
        ada.puts(space, ben, Map.of("weight", "0"));

        ben.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        assertThat(edges(Instant.now())).isEmpty();
        ben.joins(space).then().statusCode(201);

        assertThat(edges(Instant.now())).isEmpty();
        members.power(ada).then().body("delegated.givenTo", empty());
        members.gives(ada, SPACE, Map.of(ben, 7)).then().statusCode(200);
        assertThat(edges(Instant.now())).hasSize(1);
    }

    @Test
    void theDelegationsOfAPastInstantNeverChange() {
        members.gives(ada, SPACE, Map.of(ben, 10_000));
        members.gives(ada, TREASURY, Map.of(cay, 4_000, ben, 6_000));
        Instant before = Instant.now();
        List<Map<String, Object>> exported = edges(before);
        assertThat(exported).hasSize(3);

        members.gives(ada, SPACE, Map.of(cay, 1));
        members.takesBack(ada, ben);
        ben.asks().post("/api/v1/spaces/{id}/leave", space);

        assertThat(edges(before)).isEqualTo(exported);
        assertThat(edges(Instant.now())).hasSize(2);
    }

    @Test
    void aDelegationCountsUntilItExpires() {
        Instant until = Instant.now().plusSeconds(5).truncatedTo(ChronoUnit.MICROS);
        members.givesUntil(until, ada, SPACE, Map.of(ben, 10_000))
                .then()
                .statusCode(200)
                .body("items[0].expiresAt", equalTo(until.toString()));

        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> export(until.plusMillis(1), null, 10).statusCode() == 200);

        assertThat(edges(until.minusNanos(1_000))).hasSize(1);
        assertThat(edges(until)).isEmpty();
    }

    @Test
    void theExportForAProposalIsPaged() {
        UUID proposal = UUID.randomUUID();
        members.gives(ada, Map.of("kind", "PROPOSAL", "proposalId", proposal), Map.of(ben, 1));
        members.gives(ben, Map.of("kind", "TOPIC", "topic", "other"), Map.of(cay, 1));
        members.gives(cay, SPACE, Map.of(ben, 1));
        Instant at = Instant.now();
        Awaitility.await().until(() -> export(at, null, 10).statusCode() == 200);

        int delegations = 0;
        String after = null;
        for (int page = 0; page < 3; page++) {
            Response response = export(at, after, 1, proposal);
            delegations += response.<List<?>>path("delegations").size();
            after = response.path("next");
        }

        assertThat(delegations).isEqualTo(2);
        export(at, after, 1).then().body("next", nullValue()).body("delegations", empty());
        export(Instant.now().plusSeconds(60), null, 10).then().statusCode(409);
        given().get("/internal/v1/spaces/{id}/delegations", space).then().statusCode(404);
    }

    @Test
    void withoutAProposalTheDelegationsOfAllScopesAreExported() {
        members.gives(ada, Map.of("kind", "TOPIC", "topic", "other"), Map.of(cay, 1));
        members.gives(ada, SPACE, Map.of(ben, 1));
        Instant at = Instant.now();
        Awaitility.await().until(() -> export(at, null, 10).statusCode() == 200);

        Response all =
                given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                        .queryParam("at", at.toString())
                        .get("/internal/v1/spaces/{id}/delegations", space);

        assertThat(all.<List<String>>path("delegations.scope"))
                .containsExactlyInAnyOrder("SPACE", "TOPIC:other");
    }

    private List<Map<String, Object>> edges(Instant at) {
        Awaitility.await().until(() -> export(at, null, 100).statusCode() == 200);
        return export(at, null, 100).path("delegations");
    }

    private Response export(Instant at, String after, int limit) {
        return export(at, after, limit, UUID.randomUUID());
    }

    private Response export(Instant at, String after, int limit, UUID proposalId) {
        RequestSpecification request =
                given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                        .queryParam("at", at.toString())
                        .queryParam("proposalId", proposalId.toString())
                        .queryParam("label", "treasury")
                        .queryParam("limit", limit);
        if (after != null) {
            request.queryParam("after", after);
        }
        return request.get("/internal/v1/spaces/{id}/delegations", space);
    }
}
