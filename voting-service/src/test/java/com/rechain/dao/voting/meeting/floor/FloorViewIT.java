package com.rechain.dao.voting.meeting.floor;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The floor tells the hall what waits, what the quorum needs, and why a vote has fewer voters. */
@QuarkusTest
class FloorViewIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;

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
    void itNamesTheQuorumAndCountsTheEntriesThatWait() {
        hall.with(
                """
                {"quorum":{"base":"PRESENT","comparison":"GT","numerator":"1","denominator":"2"}}\
                """);
        hall.post(
                        hall.secretary,
                        "/journal",
                        Map.of("kind", "PROXY", "memberId", ada.userId(), "holderId", ben.userId()))
                .statusCode(200);

        hall.get(ada, "")
                .body("attendance.quorum", equalTo(Map.of("measure", "PEOPLE", "least", "3")))
                .body("waiting", equalTo(1));
    }

    @Test
    void itCountsThoseWhomAnExclusionKeepsOut() {
        VoterClient giver = hall.member(20);
        hall.proxy(hall.member(10), ben).statusCode(200);
        hall.proxy(giver, ada).statusCode(200);
        hall.checkIn(ada, ben);
        VoterClient absent = hall.member(1);

        hall.open(hall.motion(), ben, giver, absent);

        hall.get(ada, "")
                .body("vote.of", equalTo(1))
                .body("vote.leftOut", equalTo(Map.of("excluded", 2, "represented", 1)));
    }

    @Test
    void onlyAVoteWithoutABallotIsMarkedSo() {
        hall.checkIn(ada);
        Proposal rejected = hall.open(hall.motion());
        hall.get(ada, "").body("vote.noBallots", equalTo(false));
        ada.cast(rejected, 2).then().statusCode(201);
        hall.count(rejected, clock, votes);
        hall.get(ada, "").body("vote.noBallots", equalTo(false));

        hall.count(hall.open(hall.motion()), clock, votes);

        hall.get(ada, "")
                .body("vote.noBallots", equalTo(true))
                .body("votes.noBallots", contains(false, true));
    }
}
