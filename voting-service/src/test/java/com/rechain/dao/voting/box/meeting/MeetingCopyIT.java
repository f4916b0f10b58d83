package com.rechain.dao.voting.box.meeting;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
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
        hall.meeting.markChanged();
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
        hall.meeting.markChanged();
        proposals.startOutage();
        try {
            announce(hall);
        } finally {
            proposals.clearFaults();
        }

        Votes.await(() -> "CANCELED".equals(hall.get(hall.chair, "").extract().path("state")));
    }

    @Test
    void aJournalOfSeveralPagesIsReadWhole() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        announce(hall);
        UUID chair = hall.chair.userId();
        JournalLine line =
                new JournalLine(
                        JournalLine.Kind.IN,
                        chair,
                        null,
                        Instant.parse("2026-01-01T00:00:00Z"),
                        null,
                        chair,
                        null);
        List<JournalEntry> entries =
                IntStream.rangeClosed(1, AttendanceJournalRows.PAGE + 2)
                        .mapToObj(number -> new JournalEntry(number, false, line, null))
                        .toList();
        // The first statement of a shape goes into the catalogue of queries, so it is kept short.
        List<JournalEntry> read =
                primary.transact(connection -> {
                    AttendanceJournalRows.append(
                            connection, hall.meeting.id(), entries.subList(0, 1));
                    AttendanceJournalRows.append(
                            connection, hall.meeting.id(), entries.subList(1, entries.size()));
                    return AttendanceJournalRows.after(connection, hall.meeting.id(), 0);
                });

        assertThat(read).isEqualTo(entries);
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
