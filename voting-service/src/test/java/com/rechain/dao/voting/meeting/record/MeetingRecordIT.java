package com.rechain.dao.voting.meeting.record;

import static com.rechain.dao.voting.meeting.sheet.Tellers.assertInvalid;
import static com.rechain.dao.voting.meeting.sheet.Tellers.assertRefused;
import static com.rechain.dao.voting.meeting.sheet.Tellers.named;
import static com.rechain.dao.voting.meeting.sheet.Tellers.row;
import static com.rechain.dao.voting.meeting.sheet.Tellers.sheet;
import static com.rechain.dao.voting.meeting.sheet.Tellers.urn;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A meeting's record, its minutes and its archive. */
@QuarkusTest
class MeetingRecordIT {

    FakeUserService users;
    FakeProposalService proposals;
    BackingServices backing;
    @Inject Ledger ledger;
    @Inject VoteCloser closer;
    @Inject MovableClock clock;
    @Inject Tellers tellers;

    private Hall hall;
    private VoterClient ada;
    private VoterClient ben;
    private VoterClient cem;

    @BeforeEach
    void threeMembers() {
        hall = new Hall(proposals, users.aSpace(), "HALL");
        ada = hall.member(3);
        ben = hall.member(2);
        cem = hall.member(4);
    }

    @Test
    void aMajorityOfThosePresentIsCountedWithoutTheGraceAndTheMinutesAreLoggedOnce() {
        UUID item =
                hall.motion(
                        "{\"approval\":{\"base\":\"PRESENT_WEIGHT\",\"comparison\":\"GT\",\"numerator\":\"1\",\"denominator\":\"2\"}}");
        hall.proxy(ben, ada).statusCode(200);
        hall.checkIn(ada, cem);
        Proposal vote = hall.open(item, hall.secretary);
        cem.cast(vote, 1).then().statusCode(201);
        assertRefused(hall.post(hall.chair, "/finish", Map.of()), "vote-undecided");
        assertRefused(hall.get(ada, "/archive"), "meeting-state");
        Instant end = Hall.endOf(Hall.move(hall.chair, vote, "close", Map.of()));

        assertThat(
                        Stream.of(end.minusMillis(1), end)
                                .map(now -> {
                                    clock.stopAt(now);
                                    closer.closeNow(vote.id());
                                    return ledger.row(vote.id()).nameAt(now);
                                }))
                .containsExactly("ACTIVE", "DEFEATED");
        clock.run();

        hall.space.setWeight(ada.userId(), Instant.now(), BigInteger.TEN);
        hall.get(ada, "/record")
                .body("minutes", nullValue(), "attendees.weight", containsInAnyOrder("2", "3", "4"))
                .body(
                        "votes[0].present",
                        equalTo(
                                Map.of(
                                        "voters",
                                        3,
                                        "weight",
                                        "9",
                                        "inPerson",
                                        2,
                                        "represented",
                                        1)))
                .body("votes[0].excluded", contains(hall.secretary.userId().toString()));
        hall.post(ada, "/finish", Map.of()).statusCode(403);
        String hash =
                hall.post(hall.chair, "/finish", Map.of()).extract().path("minutes.recordHash");
        Tellers.verified(hall);
        assertThat(hash)
                .isNotNull()
                .isEqualTo(hall.get(ada, "/record").extract().path("minutes.recordHash"));
        ArchiveFixture.assertVerified(
                ArchiveFixture.verify(ada.token(), ArchiveFixture.address(vote)));
    }

    @Test
    void aVoteThatIsEnteredAfterwardsHasThePeopleAndWeightsOfItsTime() {
        UUID item = hall.motion();
        Instant heldAt = Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
        hall.space.setWeight(ada.userId(), heldAt.plusSeconds(1), BigInteger.TEN);
        hall.checkIn(ben);
        VoterClient excluded = VoterClient.of(UUID.randomUUID());
        hall.space.invitations().accept(hall.space.invitations().invite(1), excluded.userId());
        hall.post(hall.chair, "/end", Map.of()).statusCode(200);
        hall.post(
                        hall.secretary,
                        "/journal",
                        Map.of(
                                "kind",
                                "IN",
                                "memberId",
                                ada.userId(),
                                "heldAt",
                                heldAt.minusSeconds(60).toString()))
                .statusCode(200);

        Proposal vote =
                hall.vote(
                        hall.post(
                                        hall.secretary,
                                        "/votes",
                                        Map.of(
                                                "subjectId",
                                                item,
                                                "excluded",
                                                List.of(excluded.userId()),
                                                "heldAt",
                                                heldAt.toString()))
                                .body("vote.phase", equalTo("PAPER"))
                                .extract()
                                .path("vote.proposalId"));

        assertInvalid(
                hall.put(hall.secretary, sheet(vote), named(row(ben, 1))),
                "rows[0].voterId",
                "presence");
        assertInvalid(
                hall.put(hall.secretary, sheet(vote), named(row(excluded, 1))),
                "rows[0].voterId",
                "electorate");
        tellers.enter(hall, vote, named(row(ada, 1)))
                .body("result.eligible.present.weight", equalTo("3"));
        hall.get(ada, "/record")
                .body(
                        "votes[0].heldAt",
                        equalTo(heldAt.toString()),
                        "votes[0].paper.confirmedBy",
                        equalTo(hall.chair.userId().toString()));
        assertThat(Tellers.verified(hall))
                .contains("held at " + heldAt + ", and entered afterwards");
    }

    @Test
    void aVoteWithoutItsSheetIsCanceledAfterFourteenDaysAndStaysInTheArchive() {
        UUID item = hall.motion();
        hall.checkIn(ada);
        Proposal vote = hall.open(item);
        ada.cast(vote, 1).then().statusCode(201);
        tellers.close(hall, vote);
        ledger.tamper(
                "UPDATE box SET ends_at = ends_at - INTERVAL 20 DAY, published_at = published_at - INTERVAL 13 DAY WHERE proposal_id = ?",
                vote.id());
        closer.cancelOverdue();
        assertThat(ledger.state(vote.id())).isEqualTo("AWAITING_PAPER");

        ledger.tamper(
                "UPDATE box SET published_at = published_at - INTERVAL 1 DAY WHERE proposal_id = ?",
                vote.id());

        Votes.await(() -> ledger.state(vote.id()).equals("CANCELED"));
        assertRefused(hall.put(hall.chair, sheet(vote), named()), "sheet-closed");
        cancelInTheAgenda();
        assertThat(Tellers.verified(hall)).contains("was canceled after 1 ballot");
    }

    @Test
    void finishingDoesNotWaitForTheEventOfACanceledVote() {
        hall.open(hall.motion());
        cancelInTheAgenda();

        assertThat(Tellers.verified(hall)).contains("was canceled");
        hall.get(ada, "/record").body("votes.outcome", contains("CANCELED"));
    }

    @Test
    void theClosingMailAndPersonalDataHaveAllThatWasEnteredInAName() {
        List<UUID> items = List.of(hall.motion(), hall.motion());
        hall.proxy(ben, ada).statusCode(200);
        hall.checkIn(ada, cem);
        Proposal first = hall.open(items.getFirst());
        ada.cast(first, 1).then().statusCode(201);
        tellers.close(hall, first);
        tellers.enter(hall, first, named(row(cem, 2), row(ada, 3)));
        Proposal second = hall.open(items.getLast());
        tellers.close(hall, second);
        tellers.enter(hall, second, urn("4 0 0", "0", cem));

        ballotsOf(ada).body("way", contains("OWN"), "[0].choice", nullValue());
        ballotsOf(ben)
                .body("way", contains("PROXY"), "holderId", contains(ada.userId().toString()));
        ballotsOf(cem).body("way", contains("PAPER", "URN"), "[0].choice", equalTo("Against"));
        internal()
                .get("/internal/v1/people/{id}/data", ada.userId())
                .then()
                .body("paperBallots.choice", contains(3));
        internal()
                .get("/internal/v1/people/{id}/data", cem.userId())
                .then()
                .body("votes.ballot.choiceText", contains("Against", "secret"));
    }

    private void cancelInTheAgenda() {
        hall.meeting
                .json()
                .withObject("/items/0/votes/0")
                .put("outcome", "CANCELED")
                .put("canceledBy", ada.userId().toString());
        hall.meeting.markChanged();
    }

    private ValidatableResponse ballotsOf(VoterClient member) {
        return internal()
                .contentType(ContentType.JSON)
                .body(Map.of("ids", List.of(member.userId())))
                .post("/internal/v1/meetings/{id}/ballots", hall.meeting.id())
                .then();
    }

    private RequestSpecification internal() {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"));
    }
}
