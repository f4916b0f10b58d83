package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.read;
import static com.rechain.dao.proposal.meeting.Club.FEE;
import static com.rechain.dao.proposal.meeting.Club.assertConflict;
import static com.rechain.dao.proposal.meeting.Club.assertInvalid;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An item's text changes only by amendments, and only before its vote. */
@QuarkusTest
class AmendmentIT {

    private static final String FIRST = FEE + ".amendments[0]";
    private static final String SECOND = FEE + ".amendments[1]";

    FakeUserService users;

    private Club club;

    @BeforeEach
    void aClub() {
        club = new Club(users.aSpace()).noticed();
    }

    @Test
    void anAmendmentIsVotedOnFirstAndTheItemThenHasItsText() {
        JsonPath noticed = club.stored();
        club.amend("The fee is 50.");
        assertConflict(club.open(FEE, Map.of()), "amendment-undecided");
        assertConflict(club.open(FIRST, Map.of()), "amendment-undecided");
        club.decide(FIRST, "ADMIT").statusCode(200);
        UUID vote = club.opened(FIRST, "FIRST");
        assertConflict(club.open(FEE, Map.of()), "amendment-undecided");

        club.decided(vote, "SUCCEEDED");

        club.decided(vote, "SUCCEEDED")
                .body("steps.kind", contains("NOTICE", "OPENED", "AMENDED"))
                .body(FEE + ".original.body", equalTo("The fee is 60."));
        assertConflict(
                club.open(FEE, Map.of("textHash", noticed.getString(FEE + ".text.hash"))),
                "text-changed");
        read(club.member, club.opened(FEE, "FIRST"), now())
                .body("body", equalTo("The fee is 50."))
                .body("rulesHash", equalTo(noticed.getString(FEE + ".voting.rulesHash")));
        assertConflict(
                club.send(club.member, "POST", "/amendments", club.amendment("55")), "item-voted");
    }

    @Test
    void aClashingAmendmentStaysInSightUntilItIsRewordedOrRefused() {
        club.amend("The fee is 50.");
        String clashing = "/amendments/" + club.amend("The fee is 70.");
        Map<String, Object> onTheOldText = club.amendment("The fee is 75.");

        club.decide(FIRST, "ADOPT")
                .body(SECOND + ".state", equalTo("OUTDATED"))
                .body("steps[-1].by", equalTo(club.chair.toString()));

        assertConflict(club.open(FEE, Map.of()), "amendment-undecided");
        assertConflict(club.decide(SECOND, "ADOPT"), "text-changed");
        assertConflict(club.send(club.member, "PUT", clashing, onTheOldText), "text-changed");
        club.send(club.member, "PUT", clashing, club.amendment("The fee is 75."))
                .body(SECOND + ".state", equalTo("PROPOSED"));
        club.decide(SECOND, "REFUSE").body(SECOND + ".reason", equalTo("It is beyond the notice."));
        assertConflict(club.decide(SECOND, "ADMIT"), "amendment-decided");
        club.open(FEE, Map.of()).statusCode(200);
    }

    @Test
    void theTextStandsStillDuringAVoteAndAfterARejection() {
        String voted = "/amendments/" + club.amend("The fee is 50.");
        club.amend("The fee is 70.");
        club.decide(FIRST, "ADMIT");

        UUID vote = club.opened(FIRST, "FIRST");

        assertConflict(club.decide(SECOND, "ADOPT"), "vote-undecided");
        assertConflict(
                club.send(club.member, "PUT", voted, club.amendment("5")), "amendment-decided");
        club.decided(vote, "DEFEATED")
                .body(FIRST + ".state", equalTo("REJECTED"))
                .body(FEE + ".text.body", equalTo("The fee is 60."));
    }

    @Test
    void theChairCannotAdoptATextThatTheMoverHasSwapped() {
        String path = "/amendments/" + club.amend("The fee is 50.");
        Map<String, String> adoption =
                Map.of(
                        "decision",
                        "ADOPT",
                        "textHash",
                        club.stored().getString(FIRST + ".text.hash"));
        club.send(club.secretary, "POST", path + "/decision", adoption).statusCode(403);

        club.send(club.member, "PUT", path, club.amendment("The fee is 5.")).statusCode(200);

        assertConflict(club.send(club.chair, "POST", path + "/decision", adoption), "text-changed");
    }

    @Test
    void aCandidateFromTheFloorStandsBeforeNoneOfThese() {
        Map<String, Object> rules =
                Map.of("method", Map.of("seats", "1"), "defaultOption", Map.of());
        JsonPath meeting =
                club.send(
                                club.chair,
                                "POST",
                                "/items",
                                Map.of(
                                        "title",
                                        "The treasurer",
                                        "system",
                                        "approval",
                                        "choices",
                                        List.of("X", "None"),
                                        "rules",
                                        rules))
                        .statusCode(200)
                        .extract()
                        .jsonPath();

        club.send(
                        club.secretary,
                        "POST",
                        "/amendments",
                        Map.of(
                                "itemId",
                                meeting.getString("items[3].id"),
                                "baseHash",
                                meeting.getString("items[3].text.hash"),
                                "choices",
                                List.of("X", "None", "W"),
                                "moverId",
                                club.member))
                .statusCode(200);

        club.decide("items[3].amendments[0]", "ADOPT")
                .body("items[3].text.choices", contains("X", "W", "None"));
    }

    @Test
    void aMemberHasTenAmendmentsAndAWithdrawalErasesTheText() {
        for (int i = 0; i < 10; i++) {
            as(club.chair)
                    .delete(club.path() + "/amendments/" + club.amend("An insult"))
                    .then()
                    .statusCode(200)
                    .body(not(containsString("insult")));
        }

        assertConflict(
                club.send(club.member, "POST", "/amendments", club.amendment("50")),
                "too-many-amendments");
        club.open(FEE, Map.of()).statusCode(200);
    }

    @Test
    void anAmendmentNeedsAChangeAndAMoverWhoMayWrite() {
        assertInvalid(
                club.send(club.member, "POST", "/amendments", club.amendment("The fee is 60.")),
                "body",
                "unchanged");
        Map<String, Object> ofAStranger = club.amendment("50");
        ofAStranger.put("moverId", UUID.randomUUID());
        assertInvalid(
                club.send(club.chair, "POST", "/amendments", ofAStranger), "moverId", "member");

        as(club.admin)
                .body(Map.of("reason", "Insults", "until", inDays(1).toString()))
                .put(
                        PROPOSALS + "/muted-members/{user}?spaceId={space}",
                        club.member,
                        club.space.id())
                .then()
                .statusCode(200);

        club.send(club.member, "POST", "/amendments", club.amendment("50"))
                .statusCode(403)
                .body("code", equalTo("muted"));
    }
}
