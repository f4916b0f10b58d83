package com.rechain.dao.user.spaces.members.invitation.answer;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** People accept by the link in their mail, with or without an account. */
@QuarkusTest
class InvitationMailIT {
    BackingServices backing;

    @Inject Primary primary;
    @Inject Mailbox mailbox;

    @Test
    void aNewcomerCreatesAnAccountWithTheLink() {
        Person owner = Person.create();
        UUID space = owner.founds("PRIVATE");
        String handle = Person.newHandle();
        String email = handle + "@example.org";
        invites(owner, space, email);
        String link = "/api/v1" + mailbox.path(email, LinkKind.ACCEPT_INVITATION);

        given().get(link)
                .then()
                .statusCode(200)
                .body("fields", hasItem("password"))
                .body("words.space", equalTo("A space"));
        use(link, Map.of("handle", handle)).then().statusCode(400);
        use(link, answers(owner.handle())).then().statusCode(409);
        use(link, answers(handle)).then().statusCode(200);

        use(link, answers(handle)).then().statusCode(410);
        Person.signIn(email, Person.PASSWORD, Person.anAddress()).then().statusCode(200);
        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/members?q=" + handle, space)
                .then()
                .body("items", hasSize(1))
                .body("items[0].weight", equalTo("250"));
        assertThat(mailbox.hasOpenLink(email, LinkKind.CONFIRM_ADDRESS)).isFalse();
    }

    @Test
    void whoOnlyClaimsTheAddressDoesNotJoin() {
        Person owner = Person.create();
        Person stranger = Person.create();
        UUID space = owner.founds("PUBLIC");
        invites(owner, space, stranger.email());
        String path = mailbox.path(stranger.email(), LinkKind.ACCEPT_INVITATION);
        String handle = Person.newHandle();

        use("/api/v1" + path, answers(handle)).then().statusCode(200);

        fresh().get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items", hasSize(2))
                .body("items.handle", hasItem(handle));
    }

    @Test
    void theHolderOfTheAddressOnlyPressesTheButton() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        Mailbox.markConfirmed(primary, ada.handle());
        invites(owner, space, ada.email());

        Mailbox.press(mailbox.path(ada.email(), LinkKind.ACCEPT_INVITATION)).then().statusCode(200);

        fresh().get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items.handle", hasItem(ada.handle()));
    }

    @Test
    void anInvitedAccountGetsALinkToo() throws IOException {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        Mailbox.markConfirmed(primary, ada.handle());

        invites(owner, space, Map.of("handle", ada.handle(), "weight", "250"));

        assertThat(linkInEvent(space))
                .isEqualTo(
                        mailbox.links(ada.email(), LinkKind.ACCEPT_INVITATION)
                                .getFirst()
                                .toString());
        String path = mailbox.path(ada.email(), LinkKind.ACCEPT_INVITATION);
        String token = path.substring(path.lastIndexOf('/') + 1);
        Person.create()
                .asks()
                .post("/api/v1/invitation-links/{token}", token)
                .then()
                .statusCode(404);
        Mailbox.press(path).then().statusCode(200);
        fresh().get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items.handle", hasItem(ada.handle()));
    }

    @Test
    void whoHasLeftAndIsAddedAgainGetsALink() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        Mailbox.markConfirmed(primary, ada.handle());
        ada.joins(space).then().statusCode(201);
        ada.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);

        owner.puts(space, ada, Map.of("role", "MEMBER")).then().statusCode(202);

        Mailbox.press(mailbox.path(ada.email(), LinkKind.ACCEPT_INVITATION)).then().statusCode(200);
        fresh().get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items.handle", hasItem(ada.handle()));
    }

    @Test
    void theLinkOfAnAccountEndsWithItsAddressAndItsInvitation() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        Mailbox.markConfirmed(primary, ada.handle());
        invites(owner, space, Map.of("handle", ada.handle()));
        String path = mailbox.path(ada.email(), LinkKind.ACCEPT_INVITATION);

        changeAddress(ada);
        given().get("/api/v1" + path).then().statusCode(200).body("fields", hasSize(0));
        use("/api/v1" + path, answers(Person.newHandle())).then().statusCode(410);
        ada.joins(space).then().statusCode(201);

        assertThat(mailbox.hasOpenLink(ada.email(), LinkKind.ACCEPT_INVITATION)).isFalse();
    }

    @Test
    void withoutAConfirmedAddressThereIsNoLink() throws IOException {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");

        invites(owner, space, Map.of("handle", ada.handle()));

        assertThat(linkInEvent(space)).isEqualTo("null");
        assertThat(mailbox.links(ada.email(), LinkKind.ACCEPT_INVITATION)).isEmpty();
    }

    @Test
    void aPersonWithAnotherAddressJoinsWithTheirAccount() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        String other = Person.newHandle() + "@example.org";
        invites(owner, space, other);
        String path = mailbox.path(other, LinkKind.ACCEPT_INVITATION);
        String token = path.substring(path.lastIndexOf('/') + 1);

        Response joined = ada.asks().post("/api/v1/invitation-links/{token}", token);

        joined.then().statusCode(201).body("weight", equalTo("250"));
        ada.asks()
                .post("/api/v1/invitation-links/{token}", token)
                .then()
                .statusCode(200)
                .body("weight", equalTo("250"));
        Person.create()
                .asks()
                .post("/api/v1/invitation-links/{token}", token)
                .then()
                .statusCode(404);
    }

    @Test
    void theMailNamesWhoInvitesAndIsInTheirLanguage() throws IOException {
        Person owner = Person.create();
        owner.sends(Map.of("locale", "de", "timeZone", "Europe/Berlin"))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then()
                .statusCode(200);
        UUID space = owner.founds("PUBLIC");
        String email = Person.newHandle() + "@example.org";

        invites(owner, space, email);

        UUID link = mailbox.links(email, LinkKind.ACCEPT_INVITATION).getFirst();
        JsonNode mail =
                new ObjectMapper()
                        .readTree(
                                new KafkaProbe(backing)
                                        .await("user-events", "mail.requested.v1", link)
                                        .value());
        assertThat(mail.path("locale").asText()).isEqualTo("de");
        assertThat(mail.at("/values/invitedBy").asText()).isEqualTo("Person " + owner.handle());
        assertThat(mail.at("/values/timeZone").asText()).isEqualTo("Europe/Berlin");
    }

    @Test
    void aNewcomerGetsMailsInTheLanguageOfThePage() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        String handle = Person.newHandle();
        String email = handle + "@example.org";
        invites(owner, space, email);

        given().contentType(ContentType.URLENC)
                .header("Accept-Language", "fr-CH, en;q=0.5")
                .formParams(answers(handle))
                .post(mailbox.path(email, LinkKind.ACCEPT_INVITATION))
                .then()
                .statusCode(200);

        String token =
                Person.signIn(email, Person.PASSWORD, Person.anAddress()).path("accessToken");
        given().header("Authorization", "Bearer " + token)
                .get("/api/v1/users/me")
                .then()
                .body("locale", equalTo("fr"));
    }

    @Test
    void aMemberWithAnUnconfirmedAddressKeepsOneAccount() {
        Person uwe = Person.create();
        String token = invitedElsewhere(uwe);

        given().get("/api/v1/links/" + token)
                .then()
                .body("words.unconfirmedAccount", equalTo(uwe.handle()));
        use("/api/v1/auth/login/link", Map.of("token", token, "displayName", "Uwe"))
                .then()
                .statusCode(409)
                .body("code", equalTo("email-taken"));
        uwe.asks().post("/api/v1/invitation-links/" + token).then().statusCode(201);

        Person.signIn(uwe.email(), Person.PASSWORD, Person.anAddress())
                .then()
                .body("user.id", equalTo(uwe.id().toString()))
                .body("user.emailVerifiedAt", notNullValue());
    }

    @Test
    void namesakesAcceptAtTheSameTime() {
        Person owner = Person.create();
        UUID space = owner.founds("PRIVATE");
        String name = Person.newHandle();
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            String email = Person.newHandle() + "@example.org";
            invites(owner, space, email);
            paths.add(mailbox.path(email, LinkKind.ACCEPT_INVITATION));
        }

        Stream<Response> answers =
                paths.stream()
                        .map(path ->
                                Map.of(
                                        "token",
                                        path.substring(path.lastIndexOf('/') + 1),
                                        "displayName",
                                        name))
                        .gather(
                                Gatherers.mapConcurrent(
                                        4, body -> use("/api/v1/auth/login/link", body)));

        assertThat(answers.map(Response::statusCode)).containsExactly(200, 200, 200, 200);
    }

    @Test
    void aStrangerWhoRegisteredTheAddressLosesItToANewAccount() {
        Person stranger = Person.create();
        String token = invitedElsewhere(stranger);

        Response joined =
                use(
                        "/api/v1/auth/login/link",
                        Map.of("token", token, "displayName", "Ines", "newAccount", true));

        joined.then().statusCode(200).body("user.displayName", equalTo("Ines"));
        Person.signIn(stranger.email(), Person.PASSWORD, Person.anAddress()).then().statusCode(401);
        fresh(stranger.asks()).get("/api/v1/users/me/spaces").then().body("items", hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"login/mail", "forgot-password"})
    void anInviteeWhoAsksForAMailGetsTheSameInvitationAgain(String route) {
        Person owner = Person.create();
        String email = Person.newHandle() + "@example.org";
        invites(owner, owner.founds("PRIVATE"), email);
        UUID link = mailbox.links(email, LinkKind.ACCEPT_INVITATION).getFirst();

        use("/api/v1/auth/" + route, Map.of("email", email)).then().statusCode(202);

        String mail =
                new KafkaProbe(backing)
                        .await(
                                "user-events",
                                event ->
                                        event.value().contains(email)
                                                && event.value().contains("requestedByReader"))
                        .value();
        assertThat(mail).contains(link.toString(), "ACCEPT_INVITATION", "A space");
        assertThat(mailbox.hasOpenLink(email, LinkKind.ACCEPT_INVITATION)).isTrue();
    }

    /** Gives the person a space, and returns the token of an invitation to another one. */
    private String invitedElsewhere(Person person) {
        Person owner = Person.create();
        person.founds("PRIVATE");
        invites(owner, owner.founds("PRIVATE"), person.email());
        return mailbox.path(person.email(), LinkKind.ACCEPT_INVITATION).replace("/links/", "");
    }

    /** The link that the event of an invitation names. */
    private String linkInEvent(UUID space) throws IOException {
        return new ObjectMapper()
                .readTree(
                        new KafkaProbe(backing)
                                .await("user-events", "member.invited.v1", space)
                                .value())
                .path("linkId")
                .asText();
    }

    private void changeAddress(Person person) {
        String other = Person.newHandle() + "@example.org";
        Sql.of("UPDATE account SET email = ?, email_key = ? WHERE id = ?")
                .with(other, other, person.id())
                .update(primary);
    }

    private static void invites(Person owner, UUID space, String email) {
        invites(owner, space, Map.of("email", email, "weight", "250"));
    }

    private static void invites(Person owner, UUID space, Map<String, ?> invitation) {
        owner.sends(invitation)
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(201);
    }

    private static Map<String, String> answers(String handle) {
        return Map.of("handle", handle, "displayName", "Grace", "password", Person.PASSWORD);
    }

    private static Response use(String link, Map<String, ?> answers) {
        return given().contentType(ContentType.JSON).body(answers).post(link);
    }
}
