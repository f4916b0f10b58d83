package com.rechain.dao.user.spaces.voting.electorate;

import static com.rechain.dao.user.support.DelegatingMembers.SPACE;
import static com.rechain.dao.user.support.DelegatingMembers.TREASURY;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.user.support.DelegatingMembers;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The weight that a member gets from others, and its reasons. */
@QuarkusTest
class DelegatedPowerIT {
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
    void powerNamesEverySourceAndDelegationAndWhyOneIsZero() {
        members.gives(ada, SPACE, Map.of(ben, 3_333, cay, 3_334));
        members.gives(ada, TREASURY, Map.of(cay, 10_000));
        members.gives(ben, SPACE, Map.of(cay, 4_999));

        members.power(ada)
                .then()
                .statusCode(200)
                .body("weight", equalTo("101"))
                .body("sources", hasSize(1))
                .body("delegated.received", equalTo("0"))
                .body("delegated.receivedZeroBecause", equalTo("NO_DELEGATION"))
                .body("delegated.retained", equalTo("33"))
                .body("delegated.givenTo", hasSize(3))
                .body(edge("givenTo", cay, "SPACE") + ".amount", equalTo("34"))
                .body(edge("givenTo", cay, "TOPIC") + ".zeroBecause", equalTo("OTHER_SCOPE"));
        members.power(cay)
                .then()
                .body("delegated.received", equalTo("34"))
                .body("delegated.receivedZeroBecause", nullValue())
                .body("delegated.receivedFrom", hasSize(2))
                .body(edge("receivedFrom", ben, "SPACE") + ".zeroBecause", equalTo("ROUNDED_DOWN"));
        members.power(ben, "treasury")
                .then()
                .body("delegated.received", equalTo("0"))
                .body("delegated.receivedZeroBecause", equalTo("ALL_AMOUNT_TO_ZERO"))
                .body("delegated.receivedFrom[0].zeroBecause", equalTo("NARROWER_DELEGATION"));
        members.power(cay, "treasury").then().body("delegated.received", equalTo("101"));
        ada.puts(space, ada, Map.of("weight", "0"));
        members.power(cay, "treasury")
                .then()
                .body(edge("receivedFrom", ada, "TOPIC") + ".zeroBecause", equalTo("NO_WEIGHT"));
    }

    @Test
    void delegatedPowerInTheFutureIsRefused() {
        given().queryParam("at", Instant.now().plusSeconds(30).toString())
                .get("/api/v1/spaces/{space}/power/{user}", space, ada.id())
                .then()
                .statusCode(400)
                .body("errors[0].rule", equalTo("past"));
        given().queryParam("topic", (Object[]) "abcdefghijk".split(""))
                .get("/api/v1/spaces/{space}/power/{user}", space, ada.id())
                .then()
                .statusCode(400);
    }

    private static String edge(String list, Person other, String kind) {
        return "delegated.%s.find { it.userId == '%s' && it.scope.kind == '%s' }"
                .formatted(list, other.id(), kind);
    }
}
