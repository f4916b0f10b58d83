package com.rechain.dao.user.spaces.members.invitation.answer;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The address of an open link leads to the web app, and still takes the forms of released versions.
 */
@QuarkusTest
class OpenLinkPageIT {
    private static final String PAGE = "/invitation-links/{token}";

    private Person owner;
    private UUID space;
    private String token;

    @BeforeEach
    void anOpenLink() {
        owner = Person.create();
        space = owner.founds("PRIVATE");
        token =
                owner.sends(Map.of("openLink", true, "message", "Bring <b>friends"))
                        .post("/api/v1/spaces/{id}/invitations", space)
                        .then()
                        .statusCode(201)
                        .extract()
                        .path("token");
    }

    @Test
    void itLeadsToTheWebAppAndChangesNothing() {
        given().accept("text/html")
                .redirects()
                .follow(false)
                .get(PAGE, token)
                .then()
                .statusCode(303)
                .header("Location", equalTo("/register?invitation=" + token));
        fresh().get(PAGE, token)
                .then()
                .statusCode(200)
                .body("message", equalTo("Bring <b>friends"));

        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items", hasSize(1));
        fresh().get(PAGE, "A".repeat(43)).then().statusCode(404);
    }

    @Test
    void peopleJoinWithTheirHandleOrAddressAndPassword() {
        Person ada = Person.create();

        presses(
                        Map.of(
                                "way",
                                "account",
                                "name",
                                ada.handle(),
                                "password",
                                "not my password at all"))
                .statusCode(401)
                .body(containsString("invalid-credentials"));
        isNotMember(ada);
        presses(Map.of("way", "account", "name", ada.handle(), "password", Person.PASSWORD))
                .statusCode(200);
        isMember(ada);
        presses(Map.of("way", "account", "name", ada.email(), "password", Person.PASSWORD))
                .statusCode(200);
    }

    @Test
    void newPeopleGetAnAccountAndJoinOrNeither() {
        String handle = "new-" + UUID.randomUUID().toString().substring(0, 8);
        Map<String, String> form = new HashMap<>();
        form.put("way", "newcomer");
        form.put("displayName", "Nora");
        form.put("handle", owner.handle());
        form.put("email", handle + "@example.org");
        form.put("password", "notes upon the memoir");

        presses(form).statusCode(409).body(containsString("belongs to another account"));
        form.put("handle", handle);
        form.put("password", "short");
        presses(form).statusCode(400).body("errors[0].rule", equalTo("min-length"));
        form.put("password", "notes upon the memoir");
        presses(form).statusCode(200);

        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items.handle", hasItem(handle));
        presses(Map.of("way", "newcomer", "email", "nonsense")).statusCode(400);
    }

    private ValidatableResponse presses(Map<String, String> form) {
        return fresh().formParams(form).post(PAGE, token).then();
    }

    private void isMember(Person person) {
        person.asks().get("/api/v1/spaces/{id}", space).then().statusCode(200);
    }

    private void isNotMember(Person person) {
        person.asks().get("/api/v1/spaces/{id}", space).then().statusCode(404);
    }
}
