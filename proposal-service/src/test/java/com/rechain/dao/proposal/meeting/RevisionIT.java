package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.meeting.Club.ELECTION;
import static com.rechain.dao.proposal.meeting.Club.FEE;
import static com.rechain.dao.proposal.meeting.Club.assertConflict;
import static com.rechain.dao.proposal.meeting.Club.assertInvalid;
import static com.rechain.dao.proposal.meeting.Club.assertSent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Correcting, postponing and copying a meeting. */
@QuarkusTest
class RevisionIT {

    FakeUserService users;

    private Club club;

    @BeforeEach
    void aClub() {
        club = new Club(users.aSpace()).noticed();
    }

    @Test
    void aCorrectionKeepsTheItemsAndTellsWhatHasChanged() {
        club.amend("The fee is 50.");
        JsonPath before = club.stored();
        Map<String, Object> notice = asStored();
        notice.put("place", "Boathouse, downstairs");
        notice.put("startsAt", inDays(28).toString());
        notice.remove("endsAt");

        correct(club.secretary, notice).statusCode(403);
        correct(club.chair, notice)
                .body("steps.kind", contains("NOTICE", "CORRECTED"))
                .body("steps[1].text", equalTo("The hall is taken."))
                .body("steps[1].correction.parts", contains("START", "END", "PLACE"))
                .body("steps[1].correction.itemIds", empty())
                .body("steps[1].correction.before.place", equalTo("Boathouse, upstairs"));

        assertThat(club.stored().getList("items")).isEqualTo(before.getList("items"));
        assertSent("meeting.changed.v1", club.id());
        correct(club.chair, asStored()).body("steps.kind", contains("NOTICE", "CORRECTED"));
    }

    @Test
    void anotherQuorumReachesAllItemsAndAnotherTextOutdatesAmendments() {
        club.amend("The fee is 50.");
        Map<String, Object> notice = asStored();
        notice.put("quorum", Map.of("base", "PRESENT", "comparison", "GE", "amount", "2"));
        items(notice).get(1).put("body", "The fee is 65.");

        correct(club.admin, notice)
                .body("steps[1].correction.parts", contains("RULES", "AGENDA"))
                .body(ELECTION + ".voting.rules.quorum.amount", equalTo("2"))
                .body(FEE + ".amendments.voting.rules.quorum.amount", contains("2"))
                .body(FEE + ".amendments.state", contains("OUTDATED"));
    }

    @Test
    void aLaterDefaultOfTheSpaceEntersNoCorrectedItem() {
        club.space.changeSettings(
                """
                {"proposing":{"role":"MEMBER","threshold":"0"},"signOffs":{"count":0,"role":"MEMBER"},\
                "timelock":{"challengeSeconds":0,"minDelaySeconds":0,"graceSeconds":60,"vetoRoles":[]},\
                "defaultRules":{"oneMemberOneVote":true}}\
                """);

        correct(club.chair, asStored()).body("steps.kind", contains("NOTICE"));
    }

    @Test
    void aCorrectionLosesNothingThatMembersHaveDone() {
        club.amend("The fee is 50.");
        Map<String, Object> withoutFee = asStored();
        items(withoutFee).remove(1);
        Map<String, Object> fewerProxies = asStored();
        fewerProxies.put("proxyLimit", 1);

        assertConflict(correct(club.admin, withoutFee), "amendment-undecided");
        assertInvalid(correct(club.admin, fewerProxies), "proxyLimit", "lower");
        UUID vote = club.opened(ELECTION, "FIRST");
        assertConflict(correct(club.admin, asStored()), "vote-undecided");
        club.decided(vote, "SUCCEEDED");
        assertConflict(correct(club.admin, asStored()), "item-voted");
    }

    @Test
    void aPostalMeetingKeepsItsItemsAndTimes() {
        club = new Club(users.aSpace()).postal().noticed();
        Map<String, Object> notice = asStored();
        notice.put("title", "Postal vote 2027");

        correct(club.admin, notice).body("steps[-1].correction.parts", contains("TITLE"));
        items(notice).get(1).put("body", "The fee is 65.");
        assertConflict(correct(club.admin, notice), "meeting-state");
    }

    @Test
    void aSecondMeetingHasTheUndecidedItemsAndFollowsItsOwnQuorum() {
        club.decided(club.opened(FEE, "FIRST"), "SUCCEEDED");
        UUID election =
                UUID.fromString(
                        club.open(
                                        ELECTION,
                                        Map.of(
                                                "excluded",
                                                List.of(club.member),
                                                "withdrawn",
                                                List.of("X")))
                                .extract()
                                .path("publication.proposalId"));
        club.decided(election, "NO_QUORUM");
        Map<String, String> second = Map.of("kind", "SECOND_MEETING");

        club.send(club.chair, "POST", "/copies", second).statusCode(403);
        String copy =
                club.send(club.admin, "POST", "/copies", second)
                        .statusCode(201)
                        .body("state", equalTo("DRAFT"))
                        .body("origin.proxies", equalTo(true))
                        .body("items.text.title", contains("Welcome", "The auditor"))
                        .body("items[1].text.choices", contains("Y", "Z"))
                        .body("items[1].excluded", contains(club.member.toString()))
                        .body("items[1].voting.rules.quorum", nullValue())
                        .extract()
                        .path("id");

        as(club.admin)
                .post(MeetingRouteSteps.PATH + "/" + copy + "/notice")
                .then()
                .statusCode(200)
                .body(
                        "items[1].voting.rulesHash",
                        equalTo(club.stored().getString(ELECTION + ".voting.rulesHash")));
    }

    @Test
    void aNoticeTakesTenCorrections() {
        Map<String, Object> notice = asStored();
        for (int room = 1; room <= 10; room++) {
            notice.put("place", "Room " + room);
            correct(club.chair, notice).statusCode(200);
        }

        notice.put("place", "Room 11");
        assertConflict(correct(club.chair, notice), "meeting-full");
    }

    private ValidatableResponse correct(UUID by, Map<String, Object> notice) {
        return club.send(
                by,
                "POST",
                "/corrections",
                Map.of("meeting", notice, "reason", "The hall is taken."));
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> items(Map<String, Object> notice) {
        return (List<Map<String, Object>>) notice.get("items");
    }

    /** The request that a form makes of the stored meeting. */
    private Map<String, Object> asStored() {
        JsonPath meeting = club.stored();
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < meeting.getList("items").size(); i++) {
            String path = "items[" + i + "].";
            Map<String, Object> item = new HashMap<>(meeting.getMap(path + "text"));
            item.remove("hash");
            item.put("id", meeting.getString(path + "id"));
            item.put("heading", meeting.get(path + "voting") == null);
            item.put("system", meeting.get(path + "voting?.system"));
            item.put("rules", meeting.get(path + "voting?.rules"));
            items.add(item);
        }
        Map<String, Object> notice = new HashMap<>(meeting.getMap("details"));
        notice.put("items", items);
        return notice;
    }
}
