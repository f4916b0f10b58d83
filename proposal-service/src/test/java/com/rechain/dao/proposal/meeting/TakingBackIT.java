package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.read;
import static com.rechain.dao.proposal.meeting.Club.ELECTION;
import static com.rechain.dao.proposal.meeting.Club.FEE;
import static com.rechain.dao.proposal.meeting.Club.assertConflict;
import static com.rechain.dao.proposal.meeting.Club.assertInvalid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What officers can take back, and what they cannot overwrite. */
@QuarkusTest
class TakingBackIT {

    FakeUserService users;

    private Club club;

    @BeforeEach
    void aClub() {
        club = new Club(users.aSpace()).noticed();
    }

    @Test
    void aCanceledVoteLeavesTheItemAndTheMeetingAsTheyWere() {
        UUID vote = club.opened(FEE, "FIRST");
        Map<String, String> reason = Map.of("reason", "Opened by mistake.");
        assertConflict(club.send(club.chair, "POST", "/cancel", reason), "item-voted");

        club.tell(
                        "/cancellations",
                        Map.of(
                                "proposalId",
                                vote,
                                "by",
                                club.chair,
                                "reason",
                                "Opened by mistake."))
                .body(FEE + ".votes.outcome", contains("CANCELED"))
                .body(FEE + ".votes.cancelReason", contains("Opened by mistake."));

        read(club.member, vote, now()).body("state", equalTo("CANCELED"));
        String oldHash = club.stored().getString(FEE + ".text.hash");
        club.amend("The fee is 50.");
        club.decide(FEE + ".amendments[0]", "ADOPT").statusCode(200);
        assertConflict(club.open(FEE, Map.of("textHash", oldHash)), "text-changed");
        club.send(club.chair, "POST", "/cancel", reason).body("state", equalTo("CANCELED"));
    }

    @Test
    void theChairIsNotToldToCancelAVoteInVain() {
        club.decided(club.opened(FEE, "FIRST"), "SUCCEEDED");
        club.opened(ELECTION, "FIRST");

        club.send(club.chair, "POST", "/cancel", Map.of("reason", "The hall is flooded."))
                .body("detail", containsString("cannot be called off"));
    }

    @Test
    void noOneIsToldToRewordAnAmendmentThatHasHadAVote() {
        club.amend("The fee is 50.");
        club.amend("The fee is 55.");
        club.decide(FEE + ".amendments[0]", "ADMIT");
        endWithoutBallots(club.opened(FEE + ".amendments[0]", "FIRST"), "DEFEATED");
        club.decide(FEE + ".amendments[1]", "ADOPT").statusCode(200);

        club.decide(FEE + ".amendments[0]", "ADMIT")
                .body("detail", containsString("Enter a new one"));
    }

    @Test
    void aCanceledRepeatLeavesTheSecondRoundDue() {
        UUID first = club.opened(ELECTION, "FIRST");
        club.tell(
                "/results",
                Map.of(
                        "proposalId",
                        first,
                        "outcome",
                        "TIED",
                        "result",
                        Map.of("tied", List.of(1, 3))));
        UUID mistake = club.opened(ELECTION, "AGAIN");
        club.tell(
                "/cancellations",
                Map.of("proposalId", mistake, "by", club.chair, "reason", "Oops"));

        club.open(ELECTION, Map.of("kind", "SECOND_ROUND"))
                .body("publication.choices", contains("X", "Z"));
    }

    @Test
    void aVoteWithoutABallotRejectsNothing() {
        club.amend("The fee is 50.");
        club.decide(FEE + ".amendments[0]", "ADMIT");

        endWithoutBallots(club.opened(FEE + ".amendments[0]", "FIRST"), "DEFEATED")
                .body(FEE + ".amendments.state", contains("ADMITTED"));
        endWithoutBallots(club.opened(ELECTION, "FIRST"), "TIED")
                .body(ELECTION + ".votes.noBallots", contains(true));
        endWithoutBallots(club.opened(ELECTION, "FIRST"), "SUCCEEDED")
                .body(ELECTION + ".votes.noBallots", contains(true, false));
    }

    @Test
    void aCandidateWhoHasWithdrawnStaysWithdrawnInTheRepeat() {
        UUID first = club.opened(ELECTION, "FIRST");
        club.tell(
                        "/results",
                        Map.of(
                                "proposalId",
                                first,
                                "outcome",
                                "SUCCEEDED",
                                "result",
                                Map.of("winners", List.of(3))))
                .body(ELECTION + ".votes[0].winners", contains("Z"));

        UUID again =
                UUID.fromString(
                        club.open(ELECTION, Map.of("kind", "AGAIN", "withdrawn", List.of("Y")))
                                .body("publication.meeting.withdrawn", contains(2))
                                .extract()
                                .path("publication.proposalId"));

        read(club.member, again, now()).body("withdrawn", contains(2));
        club.decided(again, "NO_QUORUM");
        club.open(ELECTION, Map.of("kind", "AGAIN"))
                .body("publication.meeting.withdrawn", contains(2));
    }

    @Test
    void anEndedMeetingResumesAndFinishedMinutesTakeAnAddendum() {
        Map<String, UUID> byChair = Map.of("by", club.chair);
        Map<String, Object> addendum = Map.of("by", club.secretary, "text", "Read Lind for Lint.");
        club.tell("/end", byChair);

        club.tell("/resume", byChair).body("state", equalTo("NOTICED"));
        assertConflict(club.tell("/addenda", addendum), "meeting-state");
        club.tell("/finish", byChair);
        assertConflict(club.tell("/resume", byChair), "meeting-state");
        club.tell("/addenda", addendum);

        club.tell("/addenda", addendum)
                .body(
                        "steps.kind",
                        contains("NOTICE", "ENDED", "RESUMED", "ENDED", "FINISHED", "ADDENDUM"))
                .body("steps[-1].text", equalTo("Read Lind for Lint."));
    }

    @Test
    void noOfficerOverwritesATextThatTheyHaveNotRead() {
        String etag = "\"" + club.stored().getInt("version") + "\"";
        String item = club.stored().getString("items[0].id");
        club.send(club.secretary, "PATCH", "/notes", Map.of("notes", "Mr Lind objects."));

        as(club.chair)
                .header("If-Match", etag)
                .body(Map.of("notes", "Coffee."))
                .patch(club.path() + "/notes")
                .then()
                .statusCode(412);
        assertConflict(
                club.send(
                        club.chair,
                        "PATCH",
                        "/notes",
                        Map.of("notes", "Coffee.", "replaces", Map.of("notes", ""))),
                "text-changed");
        club.send(
                        club.chair,
                        "PATCH",
                        "/notes",
                        Map.of(
                                "items",
                                Map.of(item, "Coffee."),
                                "replaces",
                                Map.of("items", Map.of(item, ""))))
                .body("notes", equalTo("Mr Lind objects."))
                .body("items[0].note", equalTo("Coffee."));
    }

    @Test
    void theNoticeExcludesOnlyPeopleOfTheRegister() {
        Club other = new Club(users.aSpace());

        assertInvalid(
                other.with(
                                "items",
                                List.of(
                                        Map.of(
                                                "title",
                                                "Discharge",
                                                "excluded",
                                                List.of(UUID.randomUUID()))))
                        .create(),
                "items[0].excluded",
                "member");
        other.with(
                        "items",
                        List.of(
                                Map.of(
                                        "title",
                                        "Discharge",
                                        "number",
                                        "2a",
                                        "excluded",
                                        List.of(other.member))))
                .postal()
                .noticed();

        assertThat(other.stored().getList("items[0].votes[0].excluded"))
                .containsExactly(other.member.toString());
    }

    @Test
    void afterACanceledRepeatOnlyTheChairEntersAnother() {
        String heldAt = club.stored().getString("steps[0].at");
        Map<String, Object> bySecretary = Map.of("heldAt", heldAt, "by", club.secretary);
        String first = club.open(FEE, bySecretary).extract().path("publication.proposalId");
        club.decided(UUID.fromString(first), "DEFEATED");
        club.tell(
                "/cancellations",
                Map.of(
                        "proposalId",
                        club.opened(FEE, "AGAIN"),
                        "by",
                        club.chair,
                        "reason",
                        "Oops"));

        club.open(FEE, bySecretary).statusCode(403);
        club.open(FEE, Map.of("heldAt", heldAt)).body("publication.meeting.kind", equalTo("AGAIN"));
    }

    @Test
    void addendaAreAnnouncedAndLimitedToTen() {
        club.tell("/finish", Map.of("by", club.chair));
        for (int i = 1; i <= 10; i++) {
            club.tell("/addenda", Map.of("by", club.chair, "text", "Addendum " + i))
                    .statusCode(200);
        }

        assertConflict(
                club.tell("/addenda", Map.of("by", club.chair, "text", "One more")),
                "meeting-full");
        String event =
                new KafkaProbe(SharedBacking.get())
                        .await("proposal-events", "meeting.changed.v1", club.id())
                        .value();
        assertThat(JsonPath.from(event).getString("step")).isEqualTo("ADDENDUM");
    }

    private ValidatableResponse endWithoutBallots(UUID vote, String outcome) {
        return club.tell(
                "/results",
                Map.of(
                        "proposalId",
                        vote,
                        "outcome",
                        outcome,
                        "result",
                        Map.of("cast", Map.of("ballots", "0"))));
    }
}
