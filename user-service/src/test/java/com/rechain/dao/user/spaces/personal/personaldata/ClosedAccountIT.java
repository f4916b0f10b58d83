package com.rechain.dao.user.spaces.personal.personaldata;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.stored.StoredTexts;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

/** After an account is closed, nothing in the database identifies its holder. */
@QuarkusTest
class ClosedAccountIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String INVITATIONS = "/api/v1/spaces/{id}/invitations";

    @Inject Primary primary;
    @Inject OldInvitationErasure addresses;
    @Inject Mailbox mailbox;

    @Test
    void noColumnHasTheNameOrTheAddressOfItsHolder() {
        Person ada = registersWithAKey();
        Person owner = Person.create();
        UUID joined = owner.founds("PUBLIC");
        UUID other = owner.founds("PUBLIC");
        forgetsPassword(ada);
        mailbox.confirms(ada);
        forgetsPassword(ada);
        leavesTraces(ada, owner, joined, other);
        assertThat(found(ada))
                .anyMatch(place -> place.startsWith("account.email"))
                .anyMatch(place -> place.startsWith("idempotency_key.body"))
                .anyMatch(place -> place.startsWith("invitation.address"))
                .anyMatch(place -> place.startsWith("invitation.invitee_name"))
                .anyMatch(place -> place.startsWith("invitation.message"))
                .anyMatch(place -> place.startsWith("mail_link.address"))
                .anyMatch(place -> place.startsWith("program_token.name"))
                .anyMatch(place -> place.startsWith("removal.reason"))
                .anyMatch(place -> place.startsWith("session.address"));

        ada.asks().delete("/api/v1/users/me").then().statusCode(204);

        // Events wait in the outbox for a moment.
        await().atMost(LIMIT).untilAsserted(() -> assertThat(found(ada)).isEmpty());
        assertThat(mailbox.hasOpenLink(ada.email(), LinkKind.ACCEPT_INVITATION)).isFalse();
    }

    @Test
    void whoOnlyClaimsAnAddressCannotRevokeItsInvitations() {
        Person owner = Person.create();
        Person stranger = Person.create();
        UUID space = owner.founds("PUBLIC");
        invites(owner, space, Map.of("email", stranger.email(), "role", "MEMBER"));

        stranger.asks().delete("/api/v1/users/me").then().statusCode(204);

        assertThat(mailbox.hasOpenLink(stranger.email(), LinkKind.ACCEPT_INVITATION)).isTrue();
    }

    @Test
    void oldInvitationsLoseTheirAddresses() {
        Person owner = Person.create();
        UUID space = owner.founds("PUBLIC");
        String old = Person.newHandle() + "@example.org";
        String recent = Person.newHandle() + "@example.org";
        for (String address : List.of(old, recent)) {
            invites(owner, space, Map.of("email", address, "name", address));
        }
        expired(old, 91);
        expired(recent, 89);

        addresses.forget();

        assertThat(invited(old)).isFalse();
        assertThat(invited(recent)).isTrue();
    }

    private void expired(String address, int daysAgo) {
        Sql.of("UPDATE invitation SET expires_at = ? WHERE mailbox = ?")
                .with(Instant.now().minus(Duration.ofDays(daysAgo)), address)
                .update(primary);
    }

    private boolean invited(String address) {
        return Sql.of("SELECT id FROM invitation WHERE ? IN (address, invitee_name)", address)
                .exists(primary);
    }

    /** Leaves names and addresses wherever requests can. */
    private static void leavesTraces(Person ada, Person owner, UUID joined, UUID other) {
        String words = "Written by " + ada.handle();
        ada.asks()
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .post("/api/v1/spaces/{id}/join", joined)
                .then()
                .statusCode(201);
        owner.puts(joined, ada, Map.of("role", "ADMIN", "weight", "5")).then().statusCode(200);
        invites(
                ada,
                joined,
                Map.of("userId", Person.create().id(), "role", "MEMBER", "message", words));
        invites(owner, other, Map.of("email", ada.email(), "name", "Ms " + ada.handle()));
        ada.sends(
                        Map.of(
                                "name",
                                "Bot of " + ada.handle(),
                                "scope",
                                "READ",
                                "expiresInDays",
                                90,
                                "currentPassword",
                                Person.PASSWORD))
                .post("/api/v1/users/me/tokens")
                .then()
                .statusCode(201);
        owner.sends(Map.of("reason", ada.handle() + " moved away"))
                .delete("/api/v1/spaces/{space}/members/{user}", joined, ada.id())
                .then()
                .statusCode(204);
    }

    private static void invites(Person inviter, UUID space, Map<String, ?> invitation) {
        inviter.sends(invitation).post(INVITATIONS, space).then().statusCode(201);
    }

    private static void forgetsPassword(Person person) {
        given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", person.address())
                .body(Map.of("email", person.email()))
                .post("/api/v1/auth/forgot-password")
                .then()
                .statusCode(202);
    }

    /** As the web app does, so that a registration can be repeated safely. */
    private static Person registersWithAKey() {
        String handle = Person.newHandle();
        String email = handle + "@example.org";
        Response registered =
                given().contentType(ContentType.JSON)
                        .header("Idempotency-Key", UUID.randomUUID().toString())
                        .body(
                                Map.of(
                                        "email",
                                        email,
                                        "handle",
                                        handle,
                                        "displayName",
                                        "Person " + handle,
                                        "password",
                                        Person.PASSWORD))
                        .post("/api/v1/auth/register");
        registered.then().statusCode(201);
        // As long as an address can be, so that it is not a part of another one.
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String address =
                "203.%d.%d.%d"
                        .formatted(
                                random.nextInt(100, 256),
                                random.nextInt(100, 256),
                                random.nextInt(100, 256));
        Response signedIn = Person.signIn(email, Person.PASSWORD, address);
        return new Person(
                UUID.fromString(registered.path("id")),
                handle,
                email,
                signedIn.path("accessToken"),
                signedIn.cookie(Person.COOKIE),
                address);
    }

    private List<String> found(Person person) {
        return primary.call(connection ->
                StoredTexts.find(connection, person.handle(), person.email(), person.address()));
    }
}
