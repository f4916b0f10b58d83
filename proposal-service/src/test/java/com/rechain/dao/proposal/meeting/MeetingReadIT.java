package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.meeting.Club.ELECTION;
import static com.rechain.dao.proposal.meeting.Club.FEE;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.proposal.Fixture;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.security.TestTokens;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who reads what of a meeting. */
@QuarkusTest
class MeetingReadIT {

    FakeUserService users;

    private Club club;

    @BeforeEach
    void aClub() {
        club = new Club(users.aSpace());
    }

    @Test
    void onlyAdminsSeeADraft() {
        String list = MeetingRouteSteps.PATH + "?spaceId=" + club.drafted().space.id();

        get(as(club.admin), club.path()).statusCode(200);
        get(as(club.admin), list).body("items.state", contains("DRAFT"));
        get(as(club.chair), club.path()).statusCode(404);
        get(given(), club.path()).statusCode(404);
        get(as(club.chair), list).body("items", hasSize(0));
        get(as(club.admin), club.path() + "/calendar").statusCode(404);
    }

    @Test
    void guestsAreNotToldHowToJoin() {
        club.noticed();

        get(as(club.member), club.path()).body("details.joining", equalTo("Dial 4711"));
        get(given(), club.path()).statusCode(200).body(not(containsString("Dial")));
        get(as(UUID.randomUUID()), club.path()).statusCode(200).body(not(containsString("Dial")));
    }

    @Test
    void aChangeReplacesTheAnswerInMemory() {
        String etag = get(as(club.chair), club.noticed().path()).extract().header("ETag");
        as(club.chair).header("If-None-Match", etag).get(club.path()).then().statusCode(304);

        club.amend("The fee is 50.");

        as(club.chair).get(club.path() + "?version=3").then().body(FEE + ".amendments", hasSize(1));
    }

    @Test
    void listsHaveTheNewestFirst() {
        String first = club.noticed().id().toString();
        String second = club.noticed().id().toString();
        String list = MeetingRouteSteps.PATH + "?limit=1&spaceId=" + club.drafted().space.id();

        String cursor =
                get(given(), list).body("items.id", contains(second)).extract().path("nextCursor");

        get(given(), list + "&cursor=" + cursor)
                .body("items.id", contains(first))
                .body("nextCursor", nullValue());
        get(as(club.member), MeetingRouteSteps.PATH + "?mine=true")
                .body("items.id", contains(second, first));
        get(given(), MeetingRouteSteps.PATH + "?mine=true").statusCode(401);
        get(given(), MeetingRouteSteps.PATH).statusCode(400);
    }

    @Test
    void calendarsHaveTheMeetingInPlaceOfItsVotes() {
        UUID vote = club.with("place", "Boathouse,\nEND:VEVENT").noticed().opened(FEE, "FIRST");

        for (String path :
                List.of(
                        club.path() + "/calendar",
                        PROPOSALS + "/calendar?spaceId=" + club.space.id(),
                        "/internal/v1/meetings/" + club.id() + "/calendar")) {
            assertThat(get(Club.internal(), path).extract().asString())
                    .contains("UID:" + club.id(), "LOCATION:Boathouse\\,\\nEND:VEVENT\r\n")
                    .doesNotContain(vote.toString(), "Dial");
        }
    }

    @Test
    void aLinkReadsItsOwnMeetingAndVotesAndHoldsNoOffice() {
        UUID vote = club.noticed().opened(ELECTION, "FIRST");
        UUID other = Fixture.aPublished(club.space.id(), club.member);
        String amendments = club.path() + "/amendments";

        get(chairByLink(), club.path()).statusCode(200);
        get(chairByLink(), PROPOSALS + "/" + vote).statusCode(200);
        get(chairByLink(), PROPOSALS + "/" + other).statusCode(403);
        chairByLink().body(club.amendment("55")).post(amendments).then().statusCode(200);
        chairByLink().delete(amendments + "/" + club.amend("50")).then().statusCode(403);
        chairByLink()
                .body(Map.of("title", "More"))
                .post(club.path() + "/items")
                .then()
                .statusCode(403);
    }

    private RequestSpecification chairByLink() {
        return given().contentType(ContentType.JSON)
                .auth()
                .oauth2(TestTokens.ofMeetingLink(club.chair, club.space.id(), club.id()));
    }

    private static ValidatableResponse get(RequestSpecification reader, String path) {
        return reader.header("Freshness-Token", now()).get(path).then();
    }
}
