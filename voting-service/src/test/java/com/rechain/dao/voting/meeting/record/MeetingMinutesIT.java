package com.rechain.dao.voting.meeting.record;

import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.VoterClient;
import io.quarkus.test.junit.QuarkusTest;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The facts from which a member words the minutes. */
@QuarkusTest
class MeetingMinutesIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Test
    void aMemberGetsOnlyTheNamesThatTheMinutesStateAndAStrangerNone() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        VoterClient ada = hall.member(3);
        VoterClient absent = hall.member(2);
        users.audits().name(ada.userId(), "Ada");
        users.audits().name(absent.userId(), "Ben");
        users.audits().name(hall.chair.userId(), "Cem");
        hall.motion();
        hall.checkIn(ada);

        hall.get(absent, "/minutes")
                .statusCode(200)
                .body("names.name", containsInAnyOrder("Ada", "Cem"))
                .body("space.timeZone", equalTo("Europe/Vienna"))
                .body("letterCodes.members", equalTo(0))
                .body("firstMeetingAt", nullValue());
        hall.get(VoterClient.of(UUID.randomUUID()), "/minutes").statusCode(403);
    }
}
