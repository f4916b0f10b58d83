package com.rechain.dao.user.spaces.meeting;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.identity.account.ProvedAddresses;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.spaces.invitation.answer.InvitationAnswers;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Whoever proves the address of a member without an account becomes that member, and no second one.
 */
@QuarkusTest
class TakeoverIT {
    FakeProposalService proposals;
    @Inject Mailbox mailbox;
    @Inject Primary primary;
    @Inject ProvedAddresses proved;
    @Inject InvitationAnswers answers;

    private final InternalApi internal = new InternalApi();
    private TestMeeting meeting;
    private Person owner;
    private String invitation = "";

    @BeforeEach
    void aMeeting() {
        meeting = TestMeeting.noticed(proposals, mailbox);
        owner = meeting.owner();
    }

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
        primary.call(
                Sql.of("UPDATE mail_link SET revoked_at = created_at WHERE subject_id = ?").with(id)
                        ::update);
        primary.call(
                Sql.of("UPDATE invitation SET expires_at = '2020-01-02' WHERE id = ?").with(id)
                        ::update);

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

    /**
     * Invites an address with the weight 10 and the number 42, and lets the desk admit its reader.
     */
    private String admitted(String address, String role) {
        invitation =
                owner.sends(Map.of("email", address, "weight", "10", "role", role))
                        .post(meeting.ofSpace("/invitations"))
                        .path("id");
        owner.sends(Map.of("number", "42"))
                .patch(meeting.ofSpace("/register/" + invitation))
                .then()
                .statusCode(200);
        return meeting.teller()
                .sends(Map.of("invitationId", invitation, "name", "Dieter Franke"))
                .post(meeting.path("/admissions"))
                .then()
                .statusCode(200)
                .extract()
                .path("userId");
    }

    private void assertIsTheOneMember(String id) {
        register()
                .body("items", hasSize(4))
                .rootPath("items.find { it.number == '42' }")
                .body("id", equalTo(id))
                .body("weight", equalTo("10"))
                .body("signsIn", equalTo(true));
        internal.request()
                .get("/internal/v1/memberships?userId=" + id)
                .then()
                .body("findAll { it.invitationId }.invitationId", contains(invitation));
    }

    private ValidatableResponse register() {
        return owner.asks().get(meeting.path("/register")).then();
    }

    private List<String> steps() {
        return fresh(owner.asks())
                .get(meeting.ofSpace("/changes?kind=ADDRESSLESS"))
                .path("items.after");
    }

    private ValidatableResponse accept(Person person) {
        return person.asks().post("/api/v1/users/me/invitations/{id}/accept", invitation).then();
    }

    private ValidatableResponse invites(UUID member, String address) {
        return owner.sends(Map.of("email", address)).put(addressOf(member)).then();
    }

    private String addressOf(UUID member) {
        return meeting.ofSpace("/addressless-members/" + member + "/address");
    }

    private void changesAddress(Person person, String address) {
        person.sends(Map.of("email", address, "currentPassword", Person.PASSWORD))
                .put("/api/v1/users/me/email")
                .then()
                .statusCode(202);
        Mailbox.press(mailbox.path(address, LinkKind.CHANGE_ADDRESS)).then().statusCode(200);
    }

    private Response signInByLink(String address) {
        return post(
                "/auth/login/link",
                Map.of("token", token(address), "displayName", "Dieter Franke"));
    }

    private String token(String address) {
        return mailbox.path(address, LinkKind.ACCEPT_INVITATION).substring("/links/".length());
    }

    private static void asksForSignInMail(String address) {
        post("/auth/login/mail", Map.of("email", address)).then().statusCode(202);
    }

    private static Response post(String route, Object body) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", Person.anAddress())
                .body(body)
                .post("/api/v1" + route);
    }

    private static String newAddress() {
        return Person.newHandle() + "@example.org";
    }
}
