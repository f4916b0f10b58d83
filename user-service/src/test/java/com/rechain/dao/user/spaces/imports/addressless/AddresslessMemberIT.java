package com.rechain.dao.user.spaces.imports.addressless;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Members without an address are in the register like all others, and their accounts are good for
 * nothing else.
 */
@QuarkusTest
class AddresslessMemberIT {

    private static final String SPACE = "/api/v1/spaces/{id}";
    private static final String ONE = SPACE + "/addressless-members/{user}";

    @Inject Mailbox mailbox;

    private final InternalApi internal = new InternalApi();
    private Person owner;
    private UUID space;

    @BeforeEach
    void aSpace() {
        owner = mailbox.aConfirmedPerson();
        space = owner.founds("PRIVATE");
    }

    @Test
    void aListAddsThemOnceAndSetsTheirWeights() {
        String list =
                "Name;Email;Shares\nDora Lind;%1$s;2\nEva Lind;%1$s;3\nFinn Ost;;4\n"
                        .formatted(Person.newHandle() + "@example.org");
        sends(list, "/invitation-lists").statusCode(400);
        sends(list, "/invitation-lists/preview?addressless=true")
                .body("rows.addressless", contains(null, true, true))
                .body("weightSum", equalTo("9"));

        sends(list, "/invitation-lists?addressless=true")
                .body("invited", equalTo(1))
                .body("added", equalTo(2));
        sends(list, "/invitation-lists?addressless=true")
                .body("added", equalTo(0))
                .body("alreadyMembers", equalTo(2));
        sends("Name;Email\nFinn Ost;finn@example.org", "/invitation-lists?addressless=true")
                .body("leftOut.rule", contains("namesake"));
        reads("/electorate").body("voters", equalTo(3));

        // Dora has not joined, so her row is a mistake.
        sends(
                        list.replace(";3\n", ";30\n").replace(";4\n", ";40\n"),
                        "/weights?skipInvalid=true&guess=true")
                .body("leftOut.number", contains(2));
        reads("/members").body("items.weight", containsInAnyOrder("1", "30", "40"));
        reads("/changes?kind=ADDRESSLESS").body("items.after", contains("ADDED", "ADDED"));
    }

    @Test
    void theyNeitherSignInNorGetARoleOrAnotherSpace() {
        UUID finn = owner.adds(space, Map.of("name", "Finn"));
        UUID other = owner.founds("PUBLIC");
        String handle =
                reads("/members?q=Finn")
                        .body("items.addressless", contains(true))
                        .extract()
                        .path("items[0].handle");

        owner.sends(Map.of("handle", handle, "password", Person.PASSWORD))
                .post("/api/v1/auth/login")
                .then()
                .statusCode(401);
        owner.sends(Map.of("role", "OWNER"))
                .put(SPACE + "/members/{user}", space, finn)
                .then()
                .body("code", equalTo("member-without-address"));
        owner.sends(Map.of("weight", "2"))
                .put(SPACE + "/members/{user}", other, finn)
                .then()
                .body("code", equalTo("member-without-address"));
        owner.sends(Map.of("handle", handle))
                .post(SPACE + "/invitations", other)
                .then()
                .statusCode(404);
        owner.asks().delete(ONE, other, finn).then().statusCode(404);
        assertThat(internal.role(space, finn, "OWNER").statusCode()).isBetween(400, 499);
        owner.sends(Map.of("weight", "2"))
                .put(SPACE + "/members/{user}", space, finn)
                .then()
                .statusCode(200);
    }

    @Test
    void mailsGoOnlyToAnAddressOfTheSpace() {
        owner.sends(Map.of("name", "Eva", "sharedAddress", "stranger@example.org"))
                .post(SPACE + "/addressless-members", space)
                .then()
                .statusCode(400)
                .body("errors[0].rule", equalTo("shared-address"));
        owner.sends(Map.of())
                .post(SPACE + "/addressless-members", space)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("name"));
        UUID eva = owner.adds(space, Map.of("name", "Eva", "sharedAddress", owner.email()));
        internal.contacts(List.of(eva))
                .then()
                .body("contacts.address", contains(owner.email()))
                .body("contacts.shared", contains(true));
        internal.request()
                .get("/internal/v1/people/{id}/data", eva)
                .then()
                .body("sharedAddress", equalTo(owner.email()));
        internal.ballotLinks(space, Ids.next(), List.of(eva))
                .then()
                .body("paths.size()", equalTo(1));

        owner.sends(Map.of("name", "Eva Lind")).put(ONE, space, eva).then().statusCode(204);

        owner.asks()
                .get(ONE, space, eva)
                .then()
                .body("name", equalTo("Eva Lind"))
                .body("sharedAddress", nullValue());
        internal.endedSessions(null)
                .then()
                .body(
                        "sessions",
                        hasItem(
                                mailbox.links(owner.email(), LinkKind.BALLOT)
                                        .getFirst()
                                        .toString()));
        reads("/changes?kind=ADDRESSLESS")
                .body("items.after", containsInAnyOrder("ADDED", "READDRESSED", "RENAMED"));
    }

    @Test
    void anAdminErasesOnlySuchAMember() {
        UUID eva = owner.adds(space, Map.of("name", "Eva", "sharedAddress", owner.email()));

        owner.asks().delete(ONE, space, owner.id()).then().statusCode(404);
        owner.sends(Map.of("name", "Another")).put(ONE, space, owner.id()).then().statusCode(404);
        owner.asks().delete(ONE, space, eva).then().statusCode(204);

        reads("/members").body("items", hasSize(1));
        FreshReads.fresh(owner.asks())
                .get("/api/v1/users/{id}", eva)
                .then()
                .body("displayName", equalTo("Deleted account"));
    }

    private ValidatableResponse sends(String list, String route) {
        return owner.asks()
                .contentType("text/csv; charset=utf-8")
                .body(list)
                .post(SPACE + route, space)
                .then();
    }

    private ValidatableResponse reads(String route) {
        return FreshReads.fresh(owner.asks()).get(SPACE + route, space).then().statusCode(200);
    }
}
