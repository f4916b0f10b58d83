package com.rechain.dao.user.spaces.meeting;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.BulkMembers;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The officers of a meeting see who belongs to the space, and admit invitees at the desk. */
@QuarkusTest
class RegisterIT {

    @Inject BulkMembers many;
    FakeProposalService proposals;
    @Inject Mailbox mailbox;
    @Inject Primary primary;

    private final InternalApi internal = new InternalApi();
    private TestMeeting meeting;
    private Person owner;

    @BeforeEach
    void aMeeting() {
        meeting = TestMeeting.noticed(proposals, mailbox);
        owner = meeting.owner();
    }

    @Test
    void aTellerSeesAllMembersAndInviteesButNoAddress() {
        UUID finn = owner.adds(meeting.space(), Map.of("name", "Finn", "weight", "0"));
        invite("jo@" + Person.newHandle() + ".example.org");

        meeting.teller()
                .asks()
                .get(meeting.path("/register"))
                .then()
                .body("items", hasSize(5))
                .body("items.findAll { !it.signsIn }.name", contains("Finn", "jo@…"))
                .body("items.findAll { !it.signsIn }.byMail", contains(false, true));
        internal.request()
                .contentType(ContentType.JSON)
                .body(Map.of("ids", List.of(finn, Ids.next())))
                .post("/internal/v1/spaces/{id}/register", meeting.space())
                .then()
                .body("weight", contains("0"));

        many.joins(meeting.space(), Person.newHandle(), 1_000);
        String cursor = owner.asks().get(meeting.path("/register")).path("nextCursor");
        owner.asks()
                .queryParam("cursor", cursor)
                .get(meeting.path("/register"))
                .then()
                .body("items", hasSize(5))
                .body("nextCursor", nullValue());
        internal.request()
                .get("/internal/v1/spaces/{id}/register", meeting.space())
                .then()
                .body("items", hasSize(1_000))
                .body("next", notNullValue());
    }

    @Test
    void anOfficeCountsOnlyInItsSpaceAndFromTheNoticeOn() {
        UUID other = owner.founds("PUBLIC");
        meeting.chair().joins(other).then().statusCode(201);
        meeting.chair()
                .asks()
                .get("/api/v1/spaces/{id}/meetings/{meeting}/register", other, meeting.fake().id())
                .then()
                .statusCode(404);

        meeting.fake().json().put("state", "DRAFT");
        meeting.chair().asks().get(meeting.path("/register")).then().statusCode(404);
        owner.asks().get(meeting.path("/register")).then().statusCode(200);
    }

    @Test
    void anAdmittedInviteeGetsTheWeightAndThePlaceInVotesButNoRole() {
        String address = Person.newHandle() + "@example.org";
        String invitation = invite(address);
        admit(Map.of("invitationId", invitation))
                .statusCode(400)
                .body("errors[0].field", equalTo("name"));

        String jo =
                admit(Map.of("invitationId", invitation, "name", "Jo"))
                        .statusCode(200)
                        .body("weight", equalTo("7"))
                        .body("role", equalTo("MEMBER"))
                        .extract()
                        .path("userId");

        admit(Map.of("invitationId", invitation)).body("userId", equalTo(jo));
        internal.request()
                .get("/internal/v1/memberships?userId=" + jo)
                .then()
                .body("invitationId", contains(invitation));
        assertThat(mailbox.hasOpenLink(address, LinkKind.ACCEPT_INVITATION)).isTrue();
        owner.asks()
                .contentType("text/csv")
                .body(address)
                .post(meeting.ofSpace("/invitation-lists"))
                .then()
                .body("alreadyMembers", equalTo(1));
    }

    @Test
    void anInvitedAccountJoinsAsItself() {
        Person ada = Person.create();
        String invitation =
                owner.sends(Map.of("userId", ada.id()))
                        .post(meeting.ofSpace("/invitations"))
                        .path("id");

        admit(Map.of("invitationId", invitation))
                .body("userId", equalTo(ada.id().toString()))
                .body("addressless", nullValue());
    }

    @Test
    void anOfficerDoesNotLearnTheAccountBehindAnAddress() {
        Person ada = mailbox.aConfirmedPerson();

        admit(Map.of("invitationId", invite(ada.email()), "name", "Ada"))
                .statusCode(200)
                .body("userId", not(equalTo(ada.id().toString())));

        Mailbox.press(mailbox.path(ada.email(), LinkKind.ACCEPT_INVITATION)).then().statusCode(200);
    }

    @Test
    void anInvitationThatWasTakenBackAdmitsNoOne() {
        String invitation = invite(Person.newHandle() + "@example.org");
        owner.asks().delete(meeting.ofSpace("/invitations/" + invitation)).then().statusCode(204);

        admit(Map.of("invitationId", invitation, "name", "Jo"))
                .statusCode(409)
                .body("code", equalTo("invitation-closed"));
    }

    @Test
    void earlierAndLaterInvitationsOutlastAMeetingWhoseNoticeIsMailed() {
        String address = Person.newHandle() + "@example.org";
        admit(Map.of("invitationId", invite(address), "name", "Jo")).statusCode(200);
        invite(Person.newHandle() + "@example.org");
        String expired = invite(Person.newHandle() + "@example.org");
        Sql.of(
                        "UPDATE invitation SET sent_at = '2020-01-01', expires_at = '2020-01-02' WHERE id = ?")
                .with(UUID.fromString(expired))
                .update(primary);
        meeting.fake().json().withObjectProperty("details").put("endsAt", "2100-01-01T00:00:00Z");

        internal.request()
                .post(
                        "/internal/v1/spaces/{id}/register/meetings/{meeting}",
                        meeting.space(),
                        meeting.fake().id())
                .then()
                .statusCode(204);

        invite(Person.newHandle() + "@example.org");
        owner.asks()
                .contentType("text/csv")
                .body(Person.newHandle() + "@example.org")
                .post(meeting.ofSpace("/invitation-lists"))
                .then()
                .body("invited", equalTo(1));
        owner.asks()
                .post(meeting.ofSpace("/invitations/" + expired + "/resend"))
                .then()
                .statusCode(200);

        FreshReads.fresh(owner.asks())
                .get(meeting.ofSpace("/invitations"))
                .then()
                .body("items", hasSize(5))
                .body("items.expiresAt", everyItem(containsString("2100-01-15")));
        owner.sends(Map.of("openLink", true))
                .post(meeting.ofSpace("/invitations"))
                .then()
                .statusCode(201)
                .body("expiresAt", not(containsString("2100-")));
        given().get("/api/v1" + mailbox.path(address, LinkKind.ACCEPT_INVITATION))
                .then()
                .body("expiresAt", containsString("2100-01-15"));
    }

    @Test
    void numberAndPostalAddressFollowAnInviteeAndOnlyThoseWhoPrintLettersSeeTheAddress() {
        String mistyped = invite(Person.newHandle() + "@example.org");
        details(
                        owner,
                        mistyped,
                        Map.of(
                                "number",
                                " 0042 ",
                                "postalAddress",
                                "Lindenweg 4 \r\n\r\n12345 Neustadt"))
                .statusCode(200);
        Person jo = Person.create();
        String corrected =
                owner.sends(Map.of("email", jo.email()))
                        .post(meeting.ofSpace("/invitations/" + mistyped + "/correct"))
                        .path("id");

        numbered(meeting.chair())
                .body("id", contains(corrected))
                .body("postalAddress", contains("Lindenweg 4\n12345 Neustadt"));
        numbered(meeting.teller()).body("postalAddress", contains(nullValue()));

        mailbox.confirms(jo);
        jo.asks()
                .post("/api/v1/users/me/invitations/{id}/accept", corrected)
                .then()
                .statusCode(201);
        details(owner, jo.id(), Map.of("postalAddress", "Am Markt 1"))
                .body("number", equalTo("0042"));
        assertThat(
                        FreshReads.fresh(owner.asks())
                                .get(meeting.ofSpace("/members/export"))
                                .asString())
                .contains(",memberNumber,postalAddress\r\n", ",0042,Am Markt 1\r\n");
        assertThat(
                        FreshReads.fresh(meeting.chair().asks())
                                .get(meeting.ofSpace("/members/export"))
                                .asString())
                .doesNotContain("Am Markt");
        assertThat(
                        FreshReads.fresh(internal.request())
                                .get("/internal/v1/people/{id}/data", jo.id())
                                .asString())
                .contains("Am Markt 1");

        jo.asks().delete("/api/v1/users/me").then().statusCode(204);
        assertThat(
                        Sql.of("SELECT person_id FROM register_entry WHERE space_id = ?")
                                .with(meeting.space())
                                .ids(primary))
                .isEmpty();
    }

    @Test
    void onlyAdminsChangeDetailsAndOnlyOfPeopleInTheRegister() {
        UUID chair = meeting.chair().id();
        details(meeting.chair(), chair, Map.of("number", "1")).statusCode(403);
        details(owner, Person.create().id(), Map.of("number", "1")).statusCode(404);
        details(owner, chair, Map.of("number", "1".repeat(41)))
                .statusCode(400)
                .body("errors[0].field", equalTo("number"));

        details(owner, chair, Map.of("number", "7", "postalAddress", "a\nb\nc\nd\ne\nf"))
                .body("postalAddress", equalTo("a\nb\nc\nd\ne, f"));
        details(owner, chair, Map.of("number", "", "postalAddress", " "));
        owner.asks()
                .get(meeting.ofSpace("/register/" + chair))
                .then()
                .statusCode(200)
                .body("number", nullValue())
                .body("postalAddress", nullValue());
    }

    @Test
    void aRehearsalAdmitsNoOneAndPrintsNoCode() {
        String invitation = invite(Person.newHandle() + "@example.org");
        UUID finn = owner.adds(meeting.space(), Map.of("name", "Finn"));
        meeting.fake()
                .json()
                .putObject("origin")
                .put("meetingId", Ids.next().toString())
                .put("kind", "REHEARSAL")
                .put("proxies", false);

        admit(Map.of("invitationId", invitation, "name", "Jo"))
                .statusCode(409)
                .body("detail", containsString("rehearsal"));
        owner.sends(Map.of("memberIds", List.of(finn)))
                .post(meeting.path("/letter-codes"))
                .then()
                .statusCode(409)
                .body("detail", containsString("rehearsal"));
    }

    private ValidatableResponse details(Person editor, Object id, Map<String, String> change) {
        return editor.sends(change).patch(meeting.ofSpace("/register/" + id)).then();
    }

    private ValidatableResponse numbered(Person officer) {
        return officer.asks()
                .get(meeting.path("/register"))
                .then()
                .rootPath("items.findAll { it.number == '0042' }");
    }

    private String invite(String address) {
        return owner.sends(Map.of("email", address, "weight", "7", "role", "ADMIN"))
                .post(meeting.ofSpace("/invitations"))
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    private ValidatableResponse admit(Map<String, String> request) {
        return meeting.teller().sends(request).post(meeting.path("/admissions")).then();
    }
}
