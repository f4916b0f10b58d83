package com.rechain.dao.user.spaces.meeting;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Whoever proves the address of a member without an account becomes that member, and no second one.
 */
@QuarkusTest
class TakeoverIT extends TakeoverFixture {
    @Test
    void theInvitationStillWorksAndSignsInAsTheMemberWithTheOfferedRole() {
        String address = newAddress();
        String dieter = admitted(address, "ADMIN");

        signInByLink(address)
                .then()
                .statusCode(200)
                .body("user.id", equalTo(dieter))
                .body("user.email", equalTo(address))
                .body("user.displayName", equalTo("Dieter Franke"));

        assertIsTheOneMember(dieter);
        fresh(owner.asks())
                .get(meeting.ofSpace("/members"))
                .then()
                .body("items.findAll { it.role == 'ADMIN' }.userId", contains(dieter));
        assertThat(steps()).containsExactly("TAKEN_OVER", "FROM_INVITATION");
        assertThat(mailbox.hasOpenLink(address, LinkKind.ACCEPT_INVITATION)).isFalse();
    }

    @Test
    void aSignInMailArrivesAlsoIfAnEarlierReleaseHasEndedTheInvitation() {
        String address = newAddress();
        String dieter = admitted(address, "MEMBER");
        UUID id = UUID.fromString(invitation);
        Sql.of("UPDATE mail_link SET revoked_at = created_at WHERE subject_id = ?", id)
                .update(primary);
        Sql.of("UPDATE invitation SET expires_at = '2020-01-02' WHERE id = ?", id).update(primary);

        asksForSignInMail(address);

        signInByLink(address).then().body("user.id", equalTo(dieter));
        assertIsTheOneMember(dieter);
    }

    @Test
    void registeringTakesNothingAndConfirmingTakesTheMembershipWithPasswordAndSession() {
        Person registered = Person.create();
        String dieter = admitted(registered.email(), "MEMBER");
        registered
                .asks()
                .post("/api/v1/users/me/invitations/{id}/accept", invitation)
                .then()
                .statusCode(404);

        mailbox.confirms(registered);

        assertIsTheOneMember(dieter);
        registered.asks().get("/api/v1/users/me").then().statusCode(401);
        registered.refreshes(registered.refreshToken()).then().body("user.id", equalTo(dieter));
        Person.signIn(registered.email(), Person.PASSWORD, Person.anAddress())
                .then()
                .body("user.id", equalTo(dieter))
                .body("user.handle", equalTo(registered.handle()));
    }

    @Test
    void whoJoinsAgainBeforeConfirmingIsOneMemberAfterwardsButAPartnerStaysAnother() {
        Person again = Person.create();
        Person partner = mailbox.aConfirmedPerson();
        String family = newAddress();
        String hers = admitted(family, "MEMBER");
        String his = admitted(again.email(), "MEMBER");
        meeting.finished(Duration.ZERO);
        Stream.of(again, partner)
                .forEach(one -> owner.puts(meeting.space(), one, Map.of()).then().statusCode(201));

        mailbox.confirms(again);
        changesAddress(partner, family);

        List<String> weighty =
                register()
                        .body("items", hasSize(6))
                        .extract()
                        .path("items.findAll { it.weight == '10' }.id");
        assertThat(weighty)
                .containsExactlyInAnyOrder(hers, again.id().toString())
                .doesNotContain(his);
    }

    @Test
    void aPartnersAddressHandsOverOnlyTheMembershipThatItWasInvitedFor() {
        String family = newAddress();
        String dieter = admitted(family, "MEMBER");
        UUID eva = owner.adds(meeting.space(), Map.of("name", "Eva", "sharedAddress", family));
        invites(eva, family).statusCode(409).body("code", equalTo("already-member"));
        invites(eva, owner.email()).statusCode(409).body("code", equalTo("already-member"));
        meeting.chair()
                .asks()
                .post("/api/v1/invitation-links/{token}", token(family))
                .then()
                .body("code", equalTo("already-member"));

        signInByLink(family).then().body("user.id", equalTo(dieter));

        owner.asks()
                .get(meeting.ofSpace("/addressless-members/" + eva))
                .then()
                .body("sharedAddress", equalTo(family))
                .body("ownAddress", equalTo(false));
    }

    @Test
    void aMemberWithoutAnyAddressTakesOverByTheOneThatAnAdminEntersAndTheCodeEnds() {
        UUID finn = owner.adds(meeting.space(), Map.of("name", "Finn"));
        String code =
                owner.sends(Map.of("memberIds", List.of(finn)))
                        .post(meeting.path("/letter-codes"))
                        .path("items[0].code");
        String mistyped = newAddress();
        String address = newAddress();
        meeting.chair().sends(Map.of("email", address)).put(addressOf(finn)).then().statusCode(403);
        invites(finn, mistyped).statusCode(204);
        invites(finn, address).statusCode(204);
        invites(finn, address).statusCode(204);

        assertThat(mailbox.links(address, LinkKind.ACCEPT_INVITATION)).hasSize(1);
        asksForSignInMail(mistyped);
        assertThat(mailbox.hasOpenLink(mistyped, LinkKind.ACCEPT_INVITATION)).isFalse();
        register().body("items.findAll { it.invited }", empty());
        signInByLink(address).then().body("user.id", equalTo(finn.toString()));
        post("/letter-codes", Map.of("code", code)).then().statusCode(410);
        assertThat(steps()).containsExactly("TAKEN_OVER", "INVITED", "INVITED", "ADDED");
    }

    @Test
    void anotherSharedAddressOrARemovalEndsTheRight() {
        String moved = newAddress();
        owner.sends(Map.of("name", "Dieter", "sharedAddress", owner.email()))
                .put(meeting.ofSpace("/addressless-members/" + admitted(moved, "MEMBER")))
                .then()
                .statusCode(204);
        String removed = newAddress();
        owner.sends(Map.of("reason", "Has sold the shares"))
                .delete(meeting.ofSpace("/members/" + admitted(removed, "MEMBER")))
                .then()
                .statusCode(204);

        assertThat(mailbox.hasOpenLink(moved, LinkKind.ACCEPT_INVITATION)).isFalse();
        signInByLink(removed).then().body("code", equalTo("invitation-closed"));
        for (String address : List.of(moved, removed)) {
            Person reader = mailbox.aConfirmedPerson();
            changesAddress(reader, address);
            fresh(reader.asks()).get(meeting.ofSpace("")).then().statusCode(404);
        }
    }
}
