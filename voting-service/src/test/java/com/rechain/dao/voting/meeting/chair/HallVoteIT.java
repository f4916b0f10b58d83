package com.rechain.dao.voting.meeting.chair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The chair opens votes, whose electorates follow the journal. */
@QuarkusTest
class HallVoteIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Primary primary;
    @Inject MeetingFloors floors;
    @Inject ChairService chair;

    private Hall hall;
    private VoterClient ada;
    private VoterClient ben;

    @BeforeEach
    void aHall() {
        hall = new Hall(proposals, users.aSpace(), "HALL");
        ada = hall.member(3);
        ben = hall.member(4);
    }

    @Test
    void deskVoteAndResultCountTheSamePeople() {
        VoterClient outsider = hall.member(0);
        hall.proxy(hall.member(2), ada).statusCode(200);
        hall.proxy(hall.member(10), outsider).statusCode(200);
        // Neither the proxy of an absent holder, nor a standing delegation, nor a guest counts.
        hall.proxy(hall.member(100), ben).statusCode(200);
        hall.space.delegate(hall.member(1_000).userId(), ada.userId(), "SPACE", 10_000);
        hall.checkIn(ada, outsider, hall.member(0));
        Proposal vote = hall.open(hall.motion());
        ada.cast(vote, 1).then().body("weight", equalTo("5"));

        hall.get(ben, "")
                .body("attendance.people", equalTo(3))
                .body("attendance.weight", equalTo("15"))
                .body("vote.of", equalTo(3))
                .body("vote.voted", equalTo(2));
        hall.get(hall.chair, "/missing")
                .body("memberIds", equalTo(List.of(outsider.userId().toString())));
        hall.count(vote, clock, votes);
        ben.get("/result", vote)
                .then()
                .body("result.eligible.present", equalTo(Map.of("voters", "3", "weight", "15")));

        hall.checkIn(ben);
        hall.get(ben, "").body("attendance.people", equalTo(5)).body("vote.of", equalTo(3));
    }

    @Test
    void aLatecomerVotesAtOnceAndALeaversBallotStays() {
        hall.proxy(ben, ada).statusCode(200);
        hall.checkIn(ada);
        Proposal vote = hall.open(hall.motion());
        ada.cast(vote, 1).then().body("weight", equalTo("7"));
        ben.cast(vote, 2).then().statusCode(403).body("code", equalTo("not-present"));
        ben.with()
                .body("{\"choice\":2}")
                .post("/api/v1/proposals/{id}/ballot/preview", vote.id())
                .then()
                .body("outcome", equalTo("NOT_PRESENT"));

        hall.checkIn(ben);
        hall.byLink(ben).cast(vote, 2).then().statusCode(201);
        hall.enter("OUT", ada).statusCode(200);

        ada.cast(vote, 2).then().body("code", equalTo("not-present"));
        ada.cast(vote, 1).then().statusCode(200);
        ada.get("/ballot", vote).then().body("weight", equalTo("3"));
    }

    @Test
    void anExcludedMemberHasNoVoteAndNeitherHoldsNorGivesAProxy() {
        VoterClient giver = hall.member(20);
        hall.proxy(hall.member(10), ben).statusCode(200);
        hall.proxy(giver, ada).statusCode(200);
        hall.checkIn(ada, ben);
        Proposal vote = hall.open(hall.motion(), ben, giver);

        ben.cast(vote, 1).then().body("code", equalTo("not-eligible"));
        ada.cast(vote, 1).then().body("weight", equalTo("3"));
        ada.get("/electorate", vote).then().body("totalWeight", equalTo("15"));
        hall.get(ada, "").body("vote.of", equalTo(1));
        assertThat(
                        Hall.logged(primary, vote.id(), VoteRecord.Kind.ELECTORATE)
                                .getFirst()
                                .path("excluded"))
                .hasSize(2);
    }

    @Test
    void anExcludedMemberGetsNoVoteByAcceptingAnInvitation() {
        UUID invitation = hall.space.invitations().invite(2);
        Proposal vote = hall.open(hall.motion(), ben);
        hall.space.invitations().accept(invitation, ben.userId());
        hall.checkIn(ben);

        ben.cast(vote, 1).then().body("code", equalTo("not-eligible"));
    }

    @Test
    void aProxyIsNeitherHandedOnNorLeftWithAFormerMember() {
        VoterClient former = hall.member(0);
        hall.proxy(hall.member(10), ben).statusCode(200);
        hall.proxy(ben, ada).statusCode(409).body("code", equalTo("proxy-chain"));
        hall.proxy(hall.member(4), ada).statusCode(200);
        hall.proxy(hall.member(20), former).statusCode(200);
        hall.checkIn(ada, former);
        hall.space.remove(former.userId());
        Proposal vote = hall.open(hall.motion());

        ada.cast(vote, 1).then().body("weight", equalTo("7"));
        former.cast(vote, 1).then().body("code", equalTo("not-eligible"));
    }

    @Test
    void newWeightsAndMembersCountFromTheNextVote() {
        UUID item = hall.motion();
        Proposal first = hall.open(item);
        VoterClient newcomer = hall.member(1);
        hall.space.setWeight(ada.userId(), Instant.now(), BigInteger.TEN);
        hall.checkIn(ada, newcomer);
        ada.cast(first, 1).then().body("weight", equalTo("3"));
        newcomer.cast(first, 1).then().body("code", equalTo("not-eligible"));
        hall.count(first, clock, votes);

        Proposal again =
                hall.vote(
                        hall.post(hall.chair, "/votes", Map.of("subjectId", item, "kind", "AGAIN"))
                                .body("vote.kind", equalTo("AGAIN"))
                                .extract()
                                .path("vote.proposalId"));
        ada.cast(again, 1).then().body("weight", equalTo("10"));
        newcomer.cast(again, 1).then().statusCode(201);
        assertThat(Hall.logged(primary, hall.meeting.id(), VoteRecord.Kind.OPENED)).hasSize(2);
    }

    @Test
    void anInviteeWhoArrivesDuringAVoteAttendsIt() {
        UUID invitation = hall.space.invitations().invite(2);
        hall.open(hall.motion());
        VoterClient invitee = VoterClient.of(UUID.randomUUID());
        hall.space.invitations().accept(invitation, invitee.userId());
        hall.checkIn(invitee);

        hall.get(ada, "").body("vote.of", equalTo(1));
    }

    @Test
    void anOpenVoteKeepsTheFloorAndIsOpenedOnce() {
        UUID item = hall.motion();
        Map<String, ?> next = Map.of("subjectId", hall.motion());

        assertThat(hall.open(item).id()).isEqualTo(hall.open(item).id());
        hall.post(hall.chair, "/votes", next).body("code", equalTo("vote-open"));
        hall.put(hall.secretary, "/item", next).body("code", equalTo("vote-open"));
        hall.post(hall.secretary, "/end", Map.of()).body("code", equalTo("vote-open"));
        hall.put(hall.chair, "/item", Map.of("subjectId", Ids.next()))
                .body("errors[0].rule", equalTo("agenda"));
    }

    @Test
    void ofTwoOpeningsThatSawNoOpenVoteTheSecondIsRefused() {
        UUID first = hall.motion();
        OpenVoteRequest second = new OpenVoteRequest(hall.motion(), null, null, null, null);
        MeetingFloorState seen = floors.read(hall.meeting.id()).orElseThrow();
        hall.open(first);

        assertThatThrownBy(() -> chair.open(seen, hall.chair.userId(), second))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal ->
                                assertThat(refusal.problem().code()).isEqualTo("vote-undecided"));
    }

    @Test
    void anAmendmentIsAdoptedWithoutWaitingForAnEvent() {
        UUID item = hall.motion();
        UUID amendment = hall.amendment(item);
        hall.checkIn(ada);
        hall.post(hall.chair, "/votes", Map.of("subjectId", item))
                .statusCode(409)
                .body("code", equalTo("amendment-undecided"));
        Proposal vote = hall.open(amendment);
        ada.cast(vote, 1).then().statusCode(201);
        hall.count(vote, clock, votes);

        hall.open(item);
        assertThat(Hall.logged(primary, hall.meeting.id(), VoteRecord.Kind.AMENDED))
                .singleElement()
                .asString()
                .contains(vote.id().toString());
    }

    @Test
    void aVoteThatIsEnteredAfterwardsHasTheAttendanceOfItsTimeAndNoPhoneWindow() {
        String heldAt = Instant.now().minusSeconds(30).truncatedTo(ChronoUnit.SECONDS).toString();
        hall.checkIn(ben);
        hall.post(hall.secretary, "/end", Map.of()).body("state", equalTo("ENDED"));
        hall.post(
                        hall.secretary,
                        "/journal",
                        Map.of("kind", "IN", "memberId", ada.userId(), "heldAt", heldAt))
                .statusCode(200);

        Proposal vote =
                hall.vote(
                        hall.post(
                                        hall.secretary,
                                        "/votes",
                                        Map.of("subjectId", hall.motion(), "heldAt", heldAt))
                                .body("vote.phase", equalTo("PAPER"))
                                .body("vote.of", equalTo(1))
                                .extract()
                                .path("vote.proposalId"));
        ada.cast(vote, 1).then().body("code", equalTo("state-conflict"));
        assertThat(
                        Hall.logged(primary, vote.id(), VoteRecord.Kind.PUBLISHED)
                                .getFirst()
                                .path("heldAt")
                                .asText())
                .isEqualTo(heldAt);
    }

    @Test
    void withoutProposalServiceAVoteIsClosedButNoneOpens() {
        UUID item = hall.motion();
        Proposal vote = hall.open(item);
        proposals.startOutage();
        try {
            hall.checkIn(ada);
            ada.cast(vote, 1).then().statusCode(201);
            hall.count(vote, clock, votes);
            hall.post(hall.chair, "/votes", Map.of("subjectId", item, "kind", "AGAIN"))
                    .statusCode(503);
        } finally {
            proposals.clearFaults();
        }
    }
}
