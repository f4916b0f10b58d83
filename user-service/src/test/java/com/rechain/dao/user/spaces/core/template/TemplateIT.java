package com.rechain.dao.user.spaces.core.template;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.SpaceSettings;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A template chooses the first settings of a space. */
@QuarkusTest
class TemplateIT {
    BackingServices backing;

    @Test
    void theTemplatesAreListed() {
        given().get("/api/v1/space-templates")
                .then()
                .statusCode(200)
                .body("items.id", hasItem("ASSOCIATION"))
                .body("items", hasSize(5))
                .body("items[0].choices", hasSize(6));
    }

    @Test
    void aSpaceGetsTheSettingsOfItsTemplate() {
        Person ada = Person.create();

        UUID space = founds(ada, Map.of("template", "ASSOCIATION", "timeZone", "Europe/Zurich"));

        fresh().get("/api/v1/spaces/{id}", space).then().body("joining", equalTo("REQUEST"));
        SpaceSettings.read(space)
                .then()
                .header("ETag", equalTo("\"1\""))
                .body("settings.defaultRules.quorum.base", equalTo("TURNOUT"))
                .body("settings.defaultRules.quorum.numerator", equalTo("20"))
                .body("settings.defaultRules.delegation.depth", equalTo("1"))
                .body("settings.voting.durationSeconds", equalTo(7 * 24 * 60 * 60))
                .body("settings.voting.timeZone", equalTo("Europe/Zurich"))
                .body("setBy", equalTo(ada.id().toString()));
        EventContract.assertKept(
                "space.governance-changed.v1",
                new KafkaProbe(backing)
                        .await("user-events", "space.governance-changed.v1", space)
                        .value());
    }

    @Test
    void theTimeZoneIsThatOfTheFounderAndJoiningCanBeChosen() {
        Person ada = Person.create();
        ada.sends(Map.of("timeZone", "Africa/Cairo"))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then()
                .statusCode(200);

        UUID space = founds(ada, Map.of("template", "COOPERATIVE", "joining", "OPEN"));

        fresh().get("/api/v1/spaces/{id}", space).then().body("joining", equalTo("OPEN"));
        SpaceSettings.read(space).then().body("settings.voting.timeZone", equalTo("Africa/Cairo"));
    }

    @Test
    void theQuorumIsOnlyLostOnPurpose() {
        Person ada = Person.create();
        UUID space = founds(ada, Map.of("template", "NEIGHBOURHOOD_BUDGET"));
        Map<String, Object> settings =
                new HashMap<>(SpaceSettings.read(space).<Map<String, Object>>path("settings"));

        settings.put("defaultRules", Map.of("ties", "STATUS_QUO"));
        SpaceSettings.set(ada, space, "\"1\"", settings)
                .then()
                .statusCode(400)
                .body("errors.field", hasItem("settings.defaultRules.quorum"));
        settings.put(
                "defaultRules",
                Map.of("quorum", Map.of("base", "CAST", "comparison", "GE", "amount", "0")));
        SpaceSettings.set(ada, space, "\"1\"", settings).then().statusCode(200);
    }

    @Test
    void aSpaceWithoutATemplateBeginsAsBefore() {
        Person ada = Person.create();

        UUID space = founds(ada, Map.of());

        SpaceSettings.read(space)
                .then()
                .header("ETag", equalTo("\"0\""))
                .body("settings.voting", nullValue())
                .body("settings.defaultRules", nullValue());
        ada.sends(Map.of("slug", Person.newHandle(), "name", "Us", "template", "MONARCHY"))
                .post("/api/v1/spaces")
                .then()
                .statusCode(400);
    }

    @Test
    void aTokenCommunityGivesWeightForJoiningUnlessItsFounderSaysOtherwise() {
        UUID space = founds(Person.create(), Map.of("template", "TOKEN_COMMUNITY"));

        fresh().get("/api/v1/spaces/{id}", space)
                .then()
                .body("visibility", equalTo("PUBLIC"))
                .body("joinWithoutWeight", equalTo(false));
        Person.create().joins(space).then().body("weight", equalTo("1"));
    }

    @Test
    void peopleJoinWithoutWeightUntilAnAdminChangesThat() {
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = founds(ada, Map.of("template", "TOKEN_COMMUNITY", "joinWithoutWeight", true));

        ben.joins(space).then().statusCode(201).body("weight", equalTo("0"));
        ada.puts(space, ben, Map.of("weight", "500"));
        ben.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        ben.joins(space).then().body("weight", equalTo("0"));

        change(ada, space, Map.of("name", "Holders"))
                .then()
                .body("joinWithoutWeight", equalTo(true));
        fresh().get("/api/v1/spaces/{id}", space).then().body("joinWithoutWeight", equalTo(true));
        ada.asks()
                .get("/api/v1/users/me/spaces")
                .then()
                .body("items[0].space.joinWithoutWeight", equalTo(true))
                .body("items[0].weight", equalTo("1"));
        change(ada, space, Map.of("joinWithoutWeight", false)).then().statusCode(200);
        Person.create().joins(space).then().body("weight", equalTo("1"));
    }

    private static Response change(Person admin, UUID space, Map<String, Object> fields) {
        return admin.sends(fields).header("If-Match", "*").patch("/api/v1/spaces/{id}", space);
    }

    private static UUID founds(Person founder, Map<String, Object> choices) {
        Map<String, Object> space = new HashMap<>(choices);
        space.put("slug", Person.newHandle());
        space.put("name", "Us");
        Response founded = founder.sends(space).post("/api/v1/spaces");
        founded.then().statusCode(201);
        return UUID.fromString(founded.path("id"));
    }
}
