package com.rechain.dao.user.identity.address;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * An address belongs to the person who can read its mail, even if another one has registered with
 * it first.
 */
@QuarkusTest
class AddressConfirmationIT {
    private static final String ANOTHER_MAIL = "/api/v1/users/me/email/confirmation";

    BackingServices backing;
    @Inject Mailbox mailbox;

    @Test
    void aNewAccountConfirmsItsAddressByTheLinkInItsMail() {
        Person ada = Person.create();
        profile(ada).then().body("emailVerifiedAt", equalTo(null));

        mailbox.confirms(ada);

        profile(ada)
                .then()
                .body("emailVerifiedAt", notNullValue())
                .body("email", equalTo(ada.email()));
    }

    @Test
    void theMailIsRequestedByAnEvent() throws IOException {
        Person ada = Person.create();
        UUID link = mailbox.links(ada.email(), LinkKind.CONFIRM_ADDRESS).getFirst();

        String payload =
                new KafkaProbe(backing).await("user-events", "mail.requested.v1", link).value();

        EventContract.assertKept("mail.requested.v1", payload);
        JsonNode mail = new ObjectMapper().readTree(payload);
        assertThat(mail.get("kind").asText()).isEqualTo("CONFIRM_ADDRESS");
        assertThat(mail.get("address").asText()).isEqualTo(ada.email());
        assertThat(mail.get("accountId").asText()).isEqualTo(ada.id().toString());
        assertThat(mail.get("values").get("handle").asText()).isEqualTo(ada.handle());
    }

    @Test
    void whoProvesAnAddressGetsItButNotTheAccountThatClaimedIt() {
        Person stranger = Person.create();
        UUID space = stranger.founds("PUBLIC");
        String chair = Person.newHandle();

        Response registered = Person.register(chair, stranger.email());

        registered.then().statusCode(201).body("email", equalTo(stranger.email()));
        signInByHandle(chair).then().statusCode(200);
        // Nothing is proved yet: the address still signs the stranger in.
        signIn(stranger.email()).then().body("user.handle", equalTo(stranger.handle()));

        Mailbox.press(mailbox.path(stranger.email(), LinkKind.CONFIRM_ADDRESS))
                .then()
                .statusCode(200);

        signIn(stranger.email()).then().statusCode(200).body("user.handle", equalTo(chair));
        signInByHandle(chair).then().statusCode(401);
        signInByHandle(stranger.handle())
                .then()
                .statusCode(200)
                .body("user.id", equalTo(stranger.id().toString()))
                .body("user.email", equalTo(stranger.id() + "@no-address.invalid"));
        stranger.asks()
                .get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items[0].userId", equalTo(stranger.id().toString()));
        stranger.asks().post(ANOTHER_MAIL).then().statusCode(409);
    }

    @Test
    void aConfirmedAddressCannotBeClaimed() {
        Person ada = Person.create();
        String claimant = Person.newHandle();
        Person.register(claimant, ada.email()).then().statusCode(201);
        String claim = mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS);
        UUID own = mailbox.links(ada.email(), LinkKind.CONFIRM_ADDRESS).getLast();

        Mailbox.press(mailbox.api().link(own).path("path")).then().statusCode(200);

        Mailbox.press(claim).then().statusCode(409);
        signIn(ada.email()).then().body("user.handle", equalTo(ada.handle()));
        Person.register(Person.newHandle(), ada.email())
                .then()
                .statusCode(409)
                .body("code", equalTo("email-taken"));
    }

    @Test
    void whoRegistersTwiceUnderOneHandleIsToldSo() {
        Person ada = Person.create();

        Person.register(ada.handle(), ada.email())
                .then()
                .statusCode(409)
                .body("code", equalTo("email-taken"));
    }

    @Test
    void anotherMailReplacesTheFirst() {
        Person ada = Person.create();
        String first = mailbox.path(ada.email(), LinkKind.CONFIRM_ADDRESS);

        ada.asks().post(ANOTHER_MAIL).then().statusCode(202);

        Mailbox.press(first).then().statusCode(410);
        mailbox.confirms(ada);
        ada.asks()
                .post(ANOTHER_MAIL)
                .then()
                .statusCode(409)
                .body("code", equalTo("state-conflict"));
    }

    @Test
    void anAddressGetsAFewMailsOnly() {
        Person ada = Person.create();
        for (int i = 0; i < 5; i++) {
            ada.asks().post(ANOTHER_MAIL).then().statusCode(202);
        }

        ada.asks().post(ANOTHER_MAIL).then().statusCode(429).header("Retry-After", notNullValue());
    }

    private static Response profile(Person person) {
        return person.asks().get("/api/v1/users/me");
    }

    private static Response signIn(String email) {
        return Person.signIn(email, PASSWORD, Person.anAddress());
    }

    private static Response signInByHandle(String handle) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", Person.anAddress())
                .body(Map.of("handle", handle, "password", PASSWORD))
                .post("/api/v1/auth/login");
    }
}
