package com.rechain.dao.user.spaces.members.invitation.admin;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the mail about an invitation addresses its reader, and what the inviter learns of it. */
@QuarkusTest
class InvitationDeliveryIT {
    private static final String INVITATIONS = "/api/v1/spaces/{id}/invitations";

    BackingServices backing;
    @Inject Primary primary;
    @Inject Mailbox mailbox;

    private final String email = Person.newHandle() + "@example.org";
    private Person owner;
    private UUID space;

    @BeforeEach
    void aSpaceInBerlinWithAnOwnerInCairo() {
        owner = Person.create();
        prefers(owner, "ar", "Africa/Cairo");
        Response founded =
                owner.sends(
                                Map.of(
                                        "slug",
                                        Person.newHandle(),
                                        "name",
                                        "A space",
                                        "template",
                                        "ASSOCIATION",
                                        "timeZone",
                                        "Europe/Berlin"))
                        .post("/api/v1/spaces");
        space = UUID.fromString(founded.then().statusCode(201).extract().path("id"));
    }

    @Test
    void theMailHasTheNameAndLanguageThatTheInviterGaveAndTheTimeZoneOfTheSpace()
            throws IOException {
        invites(Map.of("email", email, "name", "Ana López", "locale", "es"))
                .then()
                .statusCode(201)
                .body("name", equalTo("Ana López"))
                .body("locale", equalTo("es"));

        JsonNode mail = mailTo(email);
        assertThat(mail.path("locale").asText()).isEqualTo("es");
        assertThat(mail.at("/values/displayName").asText()).isEqualTo("Ana López");
        assertThat(mail.at("/values/timeZone").asText()).isEqualTo("Europe/Berlin");
    }

    @Test
    void aPersonWithAnAccountKeepsTheirLanguageAndTimeZone() throws IOException {
        Person ada = Person.create();
        prefers(ada, "fr", "Europe/Paris");
        Mailbox.markConfirmed(primary, ada.handle());

        owner.asks()
                .contentType("text/csv; charset=utf-8")
                .body("email,name,language\n%s,Ada,de\n%s,Ben,de\n".formatted(ada.email(), email))
                .post("/api/v1/spaces/{id}/invitation-lists", space)
                .then()
                .statusCode(200);

        JsonNode mail = mailTo(ada.email());
        assertThat(mail.path("locale").asText()).isEqualTo("fr");
        assertThat(mail.at("/values/timeZone").asText()).isEqualTo("Europe/Paris");
        assertThat(mailTo(email).path("locale").asText()).isEqualTo("de");
    }

    @Test
    void aBadNameOrLanguageIsRefused() {
        invites(Map.of("email", email, "locale", "not a tag"))
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("locale"));
        invites(Map.of("email", email, "name", "a".repeat(101)))
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("name"));
        invites(Map.of("openLink", true, "name", "Ana")).then().statusCode(400);
    }

    @Test
    void aMailThatWasNotDeliveredIsShownUntilItIsSentAgain() {
        String id = invites(Map.of("email", email)).path("id");
        invites(Map.of("email", "other-" + email));
        UUID first = link(email);

        reports("REFUSED", first).then().statusCode(204);
        reports("DELAYED", first).then().statusCode(204);

        undelivered()
                .body("items.email", contains(email))
                .body("items.mailProblem", contains("REFUSED"))
                .body("counts.undelivered", equalTo(1));

        Sql.of("UPDATE invitation SET sent_at = sent_at - INTERVAL 1 HOUR WHERE space_id = ?")
                .with(space)
                .update(primary);
        owner.asks()
                .post(INVITATIONS + "/{invitation}/resend", space, id)
                .then()
                .statusCode(200)
                .body("mailProblem", nullValue());
        reports("GIVEN_UP", first).then().statusCode(204);

        undelivered().body("items", hasSize(0)).body("counts.undelivered", equalTo(0));
    }

    @Test
    void aDelayEndsWhenTheMailIsSent() {
        invites(Map.of("email", email));

        reports("DELAYED", link(email));
        undelivered().body("items.mailProblem", contains("DELAYED"));
        reports("SENT", link(email));
        reports("DELAYED", link(email));

        undelivered().body("items", hasSize(0));
        reports("LOST", link(email)).then().statusCode(400);
    }

    @Test
    void anAccountWithoutAConfirmedAddressGetsNoMail() {
        invites(Map.of("handle", Person.create().handle(), "locale", "de"))
                .then()
                .body("mailProblem", equalTo("NO_ADDRESS"))
                .body("locale", nullValue());
    }

    private static void prefers(Person person, String locale, String timeZone) {
        person.sends(Map.of("locale", locale, "timeZone", timeZone))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then()
                .statusCode(200);
    }

    private Response invites(Map<String, ?> invitation) {
        return owner.sends(invitation).post(INVITATIONS, space);
    }

    private ValidatableResponse undelivered() {
        return fresh(owner.asks())
                .get(INVITATIONS + "?undelivered=true", space)
                .then()
                .statusCode(200);
    }

    private Response reports(String state, UUID link) {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .contentType("application/json")
                .body(Map.of("state", state, "linkIds", List.of(link)))
                .post("/internal/v1/invitation-mails");
    }

    private UUID link(String address) {
        return mailbox.links(address, LinkKind.ACCEPT_INVITATION).getFirst();
    }

    private JsonNode mailTo(String address) throws IOException {
        return new ObjectMapper()
                .readTree(
                        new KafkaProbe(backing)
                                .await("user-events", "mail.requested.v1", link(address))
                                .value());
    }
}
