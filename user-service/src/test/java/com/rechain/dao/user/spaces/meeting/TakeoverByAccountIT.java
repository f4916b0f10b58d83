package com.rechain.dao.user.spaces.meeting;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class TakeoverByAccountIT extends TakeoverFixture {
    @Test
    void anAccountWithAnotherAddressTakesItByTheLinkOrByChangingItsAddress() {
        String first = newAddress();
        String dieter = admitted(first, "MEMBER");
        Person.create()
                .asks()
                .post("/api/v1/invitation-links/{token}", token(first))
                .then()
                .statusCode(201)
                .body("userId", equalTo(dieter));
        assertIsTheOneMember(dieter);

        String second = newAddress();
        String other = admitted(second, "MEMBER");
        changesAddress(mailbox.aConfirmedPerson(), second);
        Person.signIn(second, Person.PASSWORD, Person.anAddress())
                .then()
                .body("user.id", equalTo(other));
    }

    @Test
    void anAccountThatIsInUseGetsTheMembershipOnceNothingIsUnderWayAndNeverASecondOne() {
        Person used = Person.create();
        used.founds("PUBLIC");
        String dieter = admitted(used.email(), "MEMBER");
        owner.sends(
                        Map.of(
                                "scope",
                                Map.of("kind", "SPACE"),
                                "delegates",
                                List.of(Map.of("delegateId", dieter, "basisPoints", 10_000))))
                .put(meeting.ofSpace("/delegations"))
                .then()
                .statusCode(200);
        mailbox.confirms(used);

        String link =
                accept(used)
                        .statusCode(409)
                        .body("code", equalTo("takeover-waits"))
                        .extract()
                        .path("links[0]");
        post(
                        "/meeting-links",
                        Map.of("meetingId", meeting.fake().id(), "token", link.split("#", -1)[1]))
                .then()
                .body("voter.id", equalTo(dieter));
        owner.puts(meeting.space(), used, Map.of()).then().body("code", equalTo("already-member"));
        for (Map<String, String> again :
                List.of(Map.of("handle", used.handle()), Map.of("email", used.email()))) {
            owner.sends(again)
                    .post(meeting.ofSpace("/invitations"))
                    .then()
                    .body("code", equalTo("already-member"));
        }
        register().body("items.findAll { it.number == '42' }.id", contains(dieter));
        fresh(used.asks())
                .get("/api/v1/users/me/invitations")
                .then()
                .body("items.id", contains(invitation));

        meeting.finished(Duration.ZERO);
        accept(used).statusCode(201);

        assertIsTheOneMember(used.id().toString());
        assertThat(steps()).containsExactly("MOVED", "FROM_INVITATION");
        assertThat(
                        fresh(owner.asks())
                                .get(meeting.ofSpace("/power/" + owner.id() + "?explain=true"))
                                .asString())
                .contains(used.id().toString())
                .doesNotContain(dieter);
        fresh().get("/api/v1/users/" + dieter).then().body("displayName", equalTo("Dieter Franke"));
        used.asks().delete("/api/v1/users/me").then().statusCode(204);
        assertThat(
                        primary.<Optional<String>>call(c ->
                                Sql.of("SELECT status FROM account WHERE id = ?")
                                        .with(UUID.fromString(dieter))
                                        .first(c, row -> row.getString(1))))
                .contains("DELETED");
    }

    @Test
    void anAccountThatHadTheAddressBeforeIsAskedAndCanDecline() {
        UUID finn = owner.adds(meeting.space(), Map.of("name", "Finn"));
        Person stranger = mailbox.aConfirmedPerson();
        invites(finn, stranger.email()).statusCode(204);
        invitation = fresh(stranger.asks()).get("/api/v1/users/me/invitations").path("items[0].id");

        stranger.asks()
                .post("/api/v1/users/me/invitations/{id}/decline", invitation)
                .then()
                .statusCode(204);

        accept(stranger).statusCode(409);
        owner.asks()
                .get(meeting.ofSpace("/addressless-members/" + finn))
                .then()
                .body("sharedAddress", nullValue());
    }

    @Test
    void signingInAcceptsNothingForAnAccountThatHadTheAddressBefore() {
        Person stranger = mailbox.aConfirmedPerson();
        invites(owner.adds(meeting.space(), Map.of("name", "Finn")), stranger.email())
                .statusCode(204);
        asksForSignInMail(stranger.email());
        String token =
                mailbox.path(stranger.email(), LinkKind.SIGN_IN).substring("/links/".length());

        Response byMail = post("/auth/login/link", Map.of("token", token));
        UUID byProvider = proved.takeOverMemberships(stranger.id());

        byMail.then().body("user.id", equalTo(stranger.id().toString()));
        assertThat(byProvider).isEqualTo(stranger.id());
        assertThat(steps()).containsExactly("INVITED", "ADDED");
    }

    @Test
    void anAccountWhoseOwnMembershipIsKeptCannotTakeThatOfAPartner() {
        Person eva = mailbox.aConfirmedPerson();
        String his = newAddress();
        String dieter = admitted(his, "MEMBER");
        String hers = admitted(eva.email(), "MEMBER");

        Response opened = eva.asks().post("/api/v1/invitation-links/{token}", token(his));

        opened.then().body("code", equalTo("already-member"));
        accept(eva).body("userId", equalTo(hers));
        signInByLink(his).then().body("user.id", equalTo(dieter));
    }

    @Test
    void anAccountThatAnotherRequestHasJustMergedTakesNothing() {
        Person person = Person.create();
        admitted(person.email(), "MEMBER");
        String address = newAddress();
        admitted(address, "MEMBER");
        mailbox.confirms(person);

        // This request has passed the check of its access token before the merge.
        assertThatThrownBy(() -> answers.join(token(address), person.id()))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problem().status()).isEqualTo(503));
        assertThat(mailbox.hasOpenLink(address, LinkKind.ACCEPT_INVITATION)).isTrue();
    }
}
