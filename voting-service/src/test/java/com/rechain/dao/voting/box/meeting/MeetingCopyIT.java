package com.rechain.dao.voting.box.meeting;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The copy of a meeting follows proposal-service, and each step is logged once. */
@QuarkusTest
class MeetingCopyIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject Primary primary;

    @Test
    void theNoticeIsLoggedOnceWithoutTheWayToJoin() {
        Hall hall =
                new Hall(proposals, users.aSpace(), "ONLINE")
                        .with("{\"joining\":\"The password is heron\"}");
        UUID item = hall.motion();
        announce(hall);
        hall.meeting.changed();
        announce(hall);

        assertThat(Hall.logged(primary, hall.meeting.id(), VoteRecord.Kind.NOTICE))
                .singleElement()
                .asString()
                .contains(item.toString())
                .doesNotContain("heron");
        assertThat(Hall.logged(primary, hall.meeting.id(), VoteRecord.Kind.OFFICERS))
                .singleElement()
                .asString()
                .contains(hall.chair.userId().toString());
    }

    @Test
    void aChangeThatCouldNotBeFetchedIsFetchedForTheNextReader() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        announce(hall);
        hall.meeting.json().put("state", "CANCELED");
        hall.meeting.changed();
        proposals.goAway();
        try {
            announce(hall);
        } finally {
            proposals.comeBack();
        }

        Votes.await(() -> "CANCELED".equals(hall.get(hall.chair, "").extract().path("state")));
    }

    @Test
    void aDraftHasNoFloor() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        hall.meeting.json().put("state", "DRAFT");

        hall.get(hall.chair, "").statusCode(404);
        given().get("/api/v1/meetings/{id}/floor", Ids.next()).then().statusCode(404);
    }

    private void announce(Hall hall) {
        votes.dispatch(MeetingEvent.CHANGED, hall.meeting.id(), hall.meeting.event());
    }
}
