package com.rechain.dao.user.spaces.members.invitation.list;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A later list updates the people whom the space has, shows that first, and takes nothing away. */
@QuarkusTest
class ListUpdateIT {
    private static final String SPACE = "/api/v1/spaces/{id}";
    private static final String SEND = "/invitation-lists?addressless=true&guess=true&update=true";
    private static final String PREVIEW = SEND.replace("?", "/preview?");

    @Inject Mailbox mailbox;

    private final String anna = Person.newHandle() + "@example.org";
    private Person owner;
    private UUID space;

    @BeforeEach
    void aSpace() {
        owner = mailbox.aConfirmedPerson();
        space = owner.founds("PUBLIC");
    }

    @Test
    void theSenderGetsTheWeightOfTheirOwnRow() {
        String list = "Email;Shares\n%s;4\n%s;10\n".formatted(owner.email(), anna);
        sends(owner, list, "/invitation-lists/preview?addressless=true&guess=true")
                .body("leftOut.rule", contains("joined"));

        sends(owner, list, PREVIEW)
                .body("rows[0].userId", equalTo(owner.id().toString()))
                .body(
                        "rows[0].changes",
                        contains(Map.of("field", "weight", "before", "1", "after", "4")))
                .body(
                        "change",
                        equalTo(
                                Map.of(
                                        "unchanged",
                                        0,
                                        "peopleBefore",
                                        1,
                                        "peopleAfter",
                                        2,
                                        "totalBefore",
                                        "1",
                                        "totalAfter",
                                        "14")));
        sends(owner, list, SEND).body("invited", equalTo(1)).body("updated", equalTo(1));

        reads("/members").body("items.weight", contains("4"));
        reads("/changes?kind=WEIGHT").body("items[0].after", equalTo("4"));
        sends(owner, list, PREVIEW)
                .body("people", equalTo(0))
                .body("change.totalBefore", equalTo("14"))
                .body("change.unchanged", equalTo(2));
    }

    @Test
    void anAdminChangesNeitherTheirOwnWeightNorThatOfAnOwner() {
        Person admin = mailbox.aConfirmedPerson();
        admin.joins(space);
        owner.puts(space, admin, Map.of("role", "ADMIN")).then().statusCode(200);

        sends(admin, "Email;Shares\n%s;4\n%s;0\n".formatted(admin.email(), owner.email()), SEND)
                .body("leftOut.rule", contains("weight-kept", "weight-kept"));

        reads("/members").body("items.weight", contains("1", "1"));
    }

    @Test
    void anInviteeWithoutANameGetsOne() {
        sends(owner, "Email\n%s\n".formatted(anna), SEND);

        sends(owner, "Name;Email\nAnna Weber;%s\n".formatted(anna), SEND)
                .body("updated", equalTo(1));

        reads("/invitations").body("items.name", contains("Anna Weber"));
    }

    @Test
    void aLaterListTakesNothingAway() {
        sends(
                owner,
                "Name;E-Mail;Anteile\nAnna Weber;%s;100\nHans Müller;;200\nEva Strauß;;10\n"
                        .formatted(anna),
                SEND);

        sends(owner, "Name;E-Mail;Anteile\nCarl Weber;%s;5\n".formatted(anna), SEND)
                .body("added", equalTo(1));
        sends(
                        owner,
                        "Name;E-Mail\nAnna Weber;%s\nHans Mueller;-\nDr. Eva Strauss;-\n"
                                .formatted(anna),
                        SEND)
                .body("leftOut.rule", contains("invited", "joined", "namesake"));
        sends(
                        owner,
                        "Name;E-Mail;Anteile\nCarl Weber;%s;6\n".formatted(anna),
                        "/weights?guess=true")
                .body("changed", equalTo(1));

        reads("/invitations")
                .body("items.state", contains("PENDING"))
                .body("items.weight", contains("100"));
        reads("/members").body("items.weight", containsInAnyOrder("1", "200", "10", "6"));
    }

    @Test
    void theRegisterGetsNumbersAndPostalAddressesAndTheirChanges() {
        String list =
                "Mitgliedsnummer;Name;E-Mail;Anteile;Straße;PLZ;Ort\n17;Anna Weber;%s;3;Am Hof 3;53111;Bonn\n18;Eva Strauß;;8;Ring 1;50667;Köln\n"
                        .formatted(anna);
        sends(owner, list, SEND);
        String later =
                list.replace(";3;Am Hof 3", ";2;Am Hof 5")
                        .replace("Strauß;;8;Ring 1", "Berger;;9;");

        String eva =
                sends(owner, later, PREVIEW)
                        .body("rows[0].changes.field", contains("weight", "postalAddress"))
                        .body("rows[1].changes.field", contains("weight", "name"))
                        .body("change.peopleAfter", equalTo(3))
                        .extract()
                        .path("rows[1].userId");
        sends(owner, later, SEND).body("updated", equalTo(2)).body("added", equalTo(0));

        String invitation =
                reads("/invitations").extract().path("items.find { it.state == 'PENDING' }.id");
        reads("/register/" + invitation)
                .body("number", equalTo("17"))
                .body("postalAddress", equalTo("Am Hof 5\n53111 Bonn"));
        reads("/register/" + eva).body("postalAddress", equalTo("Ring 1\n50667 Köln"));
        reads("/members?q=Eva")
                .body("items.displayName", contains("Eva Berger"))
                .body("items.weight", contains("9"));
    }

    private ValidatableResponse sends(Person sender, String list, String route) {
        return sender.asks()
                .contentType("text/csv; charset=utf-8")
                .body(list)
                .post(SPACE + route, space)
                .then()
                .statusCode(200);
    }

    private ValidatableResponse reads(String route) {
        return FreshReads.fresh(owner.asks()).get(SPACE + route, space).then().statusCode(200);
    }
}
