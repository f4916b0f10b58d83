package com.rechain.dao.user.spaces.meeting;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.identity.account.extension.MembershipsByEmail;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.spaces.members.invitation.answer.InvitationAnswers;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;

/** A meeting, and the requests by which people take over a membership. */
abstract class TakeoverFixture {
    FakeProposalService proposals;
    @Inject Mailbox mailbox;
    @Inject Primary primary;
    @Inject MembershipsByEmail proved;
    @Inject InvitationAnswers answers;

    final InternalApi internal = new InternalApi();
    TestMeeting meeting;
    Person owner;
    String invitation = "";

    @BeforeEach
    void aMeeting() {
        meeting = TestMeeting.noticed(proposals, mailbox);
        owner = meeting.owner();
    }

    /**
     * Invites an address with the weight 10 and the number 42, and lets the desk admit its reader.
     */
    String admitted(String address, String role) {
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

    void assertIsTheOneMember(String id) {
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

    ValidatableResponse register() {
        return owner.asks().get(meeting.path("/register")).then();
    }

    List<String> steps() {
        return fresh(owner.asks())
                .get(meeting.ofSpace("/changes?kind=ADDRESSLESS"))
                .path("items.after");
    }

    ValidatableResponse accept(Person person) {
        return person.asks().post("/api/v1/users/me/invitations/{id}/accept", invitation).then();
    }

    ValidatableResponse invites(UUID member, String address) {
        return owner.sends(Map.of("email", address)).put(addressOf(member)).then();
    }

    String addressOf(UUID member) {
        return meeting.ofSpace("/addressless-members/" + member + "/address");
    }

    void changesAddress(Person person, String address) {
        person.sends(Map.of("email", address, "currentPassword", Person.PASSWORD))
                .put("/api/v1/users/me/email")
                .then()
                .statusCode(202);
        Mailbox.press(mailbox.path(address, LinkKind.CHANGE_ADDRESS)).then().statusCode(200);
    }

    Response signInByLink(String address) {
        return post(
                "/auth/login/link",
                Map.of("token", token(address), "displayName", "Dieter Franke"));
    }

    String token(String address) {
        return mailbox.path(address, LinkKind.ACCEPT_INVITATION).substring("/links/".length());
    }

    static void asksForSignInMail(String address) {
        post("/auth/login/mail", Map.of("email", address)).then().statusCode(202);
    }

    static Response post(String route, Object body) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", Person.anAddress())
                .body(body)
                .post("/api/v1" + route);
    }

    static String newAddress() {
        return Person.newHandle() + "@example.org";
    }
}
