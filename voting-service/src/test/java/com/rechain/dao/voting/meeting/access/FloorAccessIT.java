package com.rechain.dao.voting.meeting.access;

import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.test.contract.PrivateSpaceRule;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Only officers act on the floor, and former members of a private space find none. */
@QuarkusTest
public class FloorAccessIT {
    /** Every operation of the floor but its stream, with a body that a member could send. */
    private static final List<String> OPERATIONS =
            List.of(
                    "GET F",
                    "GET F/me",
                    "GET F/desk",
                    "GET F/journal",
                    "GET F/missing",
                    "GET F/record",
                    "GET F/archive",
                    "GET F/sheets/{proposalId}",
                    "GET F/letters/{memberId}",
                    "PUT F/me/presence",
                    "DELETE F/me/presence",
                    "PUT F/me/proxy {'holderId':'{memberId}'}",
                    "DELETE F/me/proxy",
                    "POST F/journal {'kind':'IN','memberId':'{memberId}'}",
                    "POST F/confirmations {'numbers':[1]}",
                    "PUT F/item {}",
                    "POST F/votes {'subjectId':'{id}'}",
                    "POST F/extension {'endsAt':'2030-01-01T00:00:00Z'}",
                    "POST F/end",
                    "DELETE F/end",
                    "POST F/finish",
                    "GET F/minutes",
                    "POST F/addenda {'text':'Typo'}",
                    "POST F/votes/{proposalId}/cancel {'reason':'Mistake'}",
                    "PUT F/sheets/{proposalId} {'version':0}",
                    "POST F/sheets/{proposalId}/handover {'version':0}",
                    "POST F/sheets/{proposalId}/confirmation {'version':0}",
                    "POST F/sheets/{proposalId}/waiver",
                    "PUT F/letters/{memberId} {'choices':[]}");

    private static final String FLOOR = "/api/v1/meetings/{id}/floor";

    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;

    /** Declares the operations of the floor. Their {@code id} is that of a meeting. */
    public static PrivateSpaceRule withFloor(PrivateSpaceRule rule) {
        for (String operation : OPERATIONS) {
            String[] parts = (operation.replace(" F", " " + FLOOR) + " ").split(" ", -1);
            rule.hidesWith(parts[2].replace('\'', '"'), parts[0] + " " + parts[1]);
        }
        return rule.hidesStream("GET " + FLOOR + "/stream");
    }

    @Test
    void aChairWhoHasLeftAPrivateSpaceFindsNothing() {
        Hall hall = new Hall(proposals, users.aSpace("PRIVATE"), "HYBRID");
        Proposal vote = hall.open(hall.motion());
        hall.space.remove(hall.chair.userId());
        Votes.await(() -> hall.get(hall.chair, "").extract().statusCode() == 404);

        withFloor(PrivateSpaceRule.of("voting-service"))
                .assertKept(
                        hall.chair::with,
                        hall.member(1)::with,
                        Map.of(
                                "id",
                                hall.meeting.id(),
                                "proposalId",
                                vote.id(),
                                "memberId",
                                hall.secretary.userId()));
    }

    @Test
    void anAdminOnlyReadsAndANewChairActsAtOnce() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        VoterClient admin = VoterClient.of(hall.space.aMember("ADMIN", 1));
        Map<String, ?> item = Map.of("subjectId", hall.motion());
        hall.get(admin, "/desk").statusCode(200);
        hall.get(hall.member(1), "/desk").statusCode(403);
        hall.get(VoterClient.of(UUID.randomUUID()), "/journal").statusCode(403);
        hall.post(admin, "/journal", Map.of("kind", "IN", "memberId", admin.userId()))
                .statusCode(403);
        hall.post(hall.secretary, "/votes", item).statusCode(403);

        hall.meeting
                .json()
                .withObjectProperty("officers")
                .put("chairId", admin.userId().toString());
        hall.meeting.markChanged();
        hall.post(hall.chair, "/votes", item).statusCode(403);
        hall.post(admin, "/votes", item).statusCode(200);
    }

    @Test
    void aLinkHoldsNoOfficeAndVotesOnlyInItsMeeting() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        Hall other = new Hall(proposals, hall.space, "HALL");
        VoterClient link = hall.byLink(hall.chair);
        Proposal vote = hall.open(hall.motion());
        hall.checkIn(link);
        other.checkIn(link);

        link.cast(vote, 1).then().statusCode(201);
        Hall.move(link, vote, "close", Map.of()).statusCode(403);
        hall.get(link, "/desk").statusCode(403);
        link.cast(other.open(other.motion()), 1).then().body("code", equalTo("forbidden"));
        link.cast(votes.open(Proposal.running(hall.space.id())), 1)
                .then()
                .body("code", equalTo("forbidden"));
    }
}
