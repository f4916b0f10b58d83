package com.rechain.dao.user.spaces.meeting;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The link of a mail and the code of a letter let one member take part in one meeting. */
@QuarkusTest
class MeetingLinkIT {

    private static final String USED = "meeting.link-used.v1";

    BackingServices backing;
    FakeProposalService proposals;
    @Inject Mailbox mailbox;

    private final InternalApi internal = new InternalApi();
    private TestMeeting meeting;
    private Person owner;

    @BeforeEach
    void aMeeting() {
        meeting = TestMeeting.noticed(proposals, mailbox);
        owner = meeting.owner();
    }

    @Test
    void anOwnersLinkHasTheRightsOfAMemberUntilTheMeetingIsOver() {
        String token = mailed(owner.id());
        Response opened = open(token);

        opened.then()
                .statusCode(200)
                .header("Cache-Control", "no-store")
                .body("readOnly", equalTo(false));
        holder(opened).get(meeting.ofSpace("/members")).then().statusCode(200);
        holder(opened).get(meeting.path("/register")).then().statusCode(403);
        post("/meeting-links", Map.of("meetingId", Ids.next(), "token", token))
                .then()
                .statusCode(404);

        meeting.finished(Duration.ofDays(399));
        holder(open(token)).get(meeting.ofSpace("/members")).then().statusCode(403);
        meeting.finished(Duration.ofDays(401));
        open(token).then().statusCode(410).body("state", equalTo("EXPIRED"));
    }

    @Test
    void aSharedAddressHasALinkOfItsOwnAlsoWhereOthersMustSignIn() {
        UUID eva =
                owner.adds(meeting.space(), Map.of("name", "Eva", "sharedAddress", owner.email()));
        String ofOwner = mailed(owner.id());
        owner.sends(Map.of("ballotLinks", false))
                .header("If-Match", "*")
                .patch(meeting.ofSpace(""))
                .then()
                .statusCode(200);

        open(ofOwner).then().statusCode(403).body("code", equalTo("full-sign-in-required"));
        open(mailed(eva)).then().body("voter.displayName", equalTo("Eva"));
    }

    @Test
    void aTokenIsRenewedWhileProposalServiceIsDown() {
        String token = mailed(owner.id());
        open(token).then().statusCode(200);
        proposals.startOutage();

        open(token).then().statusCode(200);
    }

    @Test
    void onlyTheFirstUseIsTold() {
        UUID eva =
                owner.adds(meeting.space(), Map.of("name", "Eva", "sharedAddress", owner.email()));

        open(mailed(eva)).then().statusCode(200);
        open(mailed(eva)).then().statusCode(200);
        open(type(print(meeting.chair(), false, eva).path("items[0].code")).path("token"))
                .then()
                .statusCode(200);

        List<String> events =
                new KafkaProbe(backing)
                                .await(
                                        "user-events",
                                        event ->
                                                eva.toString().equals(event.key())
                                                        && KafkaProbe.type(event).equals(USED),
                                        2)
                                .stream()
                                .map(ConsumerRecord::value)
                                .toList();
        events.forEach(event -> EventContract.assertKept(USED, event));
        assertThat(events)
                .map(event -> JsonPath.from(event).getBoolean("byLetter"))
                .containsExactly(false, true);
    }

    @Test
    void aReprintEndsTheOldCodeAndIsLogged() {
        UUID finn = owner.adds(meeting.space(), Map.of("name", "Finn"));
        String old = print(meeting.chair(), false, finn).path("items[0].code");
        String token = type(old.toLowerCase(Locale.ROOT).replace('-', ' ')).path("token");
        Response opened = open(token);
        opened.then().body("voter.id", equalTo(finn.toString()));
        print(owner, false, finn)
                .then()
                .statusCode(409)
                .body("code", equalTo("letter-code-exists"));

        String next = print(owner, true, finn).path("items[0].code");

        type(old).then().statusCode(410);
        open(token).then().statusCode(410);
        await().untilAsserted(() -> holder(opened).get("/api/v1/users/me").then().statusCode(401));
        type(next).then().statusCode(200);
        FreshReads.fresh(owner.asks())
                .get(meeting.ofSpace("/changes?kind=LETTER_CODE"))
                .then()
                .body("items.after", contains("REPRINTED", "PRINTED"));
        meeting.teller()
                .asks()
                .get(meeting.path("/letter-codes"))
                .then()
                .body("members", equalTo(1))
                .body("reprints", equalTo(1))
                .body("used", equalTo(1));
        RestAssured.given()
                .header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get(meeting.path("/letter-codes").replace("/api/", "/internal/"))
                .then()
                .body("reprints", equalTo(1));
        owner.asks()
                .get(meeting.path("/register"))
                .then()
                .body("items.findAll { it.codeUsed }.name", contains("Finn"));

        owner.sends(Map.of("reason", "Moved away."))
                .delete(meeting.ofSpace("/members/" + finn))
                .then()
                .statusCode(204);
        type(next).then().statusCode(410);
    }

    @Test
    void ordinaryAccountsAndMembersOfOtherSpacesGetNoCode() {
        UUID elsewhere = owner.adds(owner.founds("PUBLIC"), Map.of("name", "Finn"));

        print(owner, false, owner.id(), meeting.teller().id(), elsewhere)
                .then()
                .statusCode(200)
                .body("items", hasSize(0));
        print(meeting.teller(), false, elsewhere).then().statusCode(403);
        type("0000-0000-0000-0000").then().statusCode(404);
        type("0000").then().statusCode(400).body("errors[0].field", equalTo("code"));
        meeting.finished(Duration.ZERO);
        print(owner, false, elsewhere).then().statusCode(409);
    }

    private String mailed(UUID member) {
        Map<String, String> paths =
                internal.request()
                        .contentType(ContentType.JSON)
                        .body(
                                Map.of(
                                        "spaceId",
                                        meeting.space(),
                                        "meetingId",
                                        meeting.fake().id(),
                                        "accountIds",
                                        List.of(member)))
                        .post("/internal/v1/meeting-links")
                        .path("paths");
        return Objects.requireNonNull(paths.get(member.toString()))
                .replace("/m/" + meeting.fake().id() + "#", "");
    }

    private Response print(Person officer, boolean reprint, UUID... members) {
        return officer.sends(Map.of("memberIds", members, "reprint", reprint))
                .post(meeting.path("/letter-codes"));
    }

    private Response open(String token) {
        return post("/meeting-links", Map.of("meetingId", meeting.fake().id(), "token", token));
    }

    private static Response type(String code) {
        return post("/letter-codes", Map.of("code", code));
    }

    private static Response post(String route, Object body) {
        return given().contentType(ContentType.JSON).body(body).post("/api/v1" + route);
    }

    private static RequestSpecification holder(Response opened) {
        return FreshReads.fresh(
                given().header("Authorization", "Bearer " + opened.<String>path("accessToken")));
    }
}
