package com.rechain.dao.voting.meeting.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A deleted rehearsal leaves only its entries in the public log. */
@QuarkusTest
class RehearsalDeletionIT {

    private static final Path VSCHEMA = Path.of("src/main/vitess/voting/vschema.json");

    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Primary primary;

    @Test
    void allItsRowsAreDeletedAndALateEventBringsNoneBack() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        UUID id = hall.meeting.id();
        hall.meeting
                .json()
                .putObject("origin")
                .put("meetingId", UUID.randomUUID().toString())
                .put("kind", "REHEARSAL")
                .put("proxies", false);
        VoterClient ada = hall.member(3);
        UUID item = hall.motion();
        hall.checkIn(ada);
        Proposal vote = hall.open(item);
        ada.cast(vote, 1).then().statusCode(201);
        hall.count(vote, clock, votes);
        hall.post(hall.chair, "/finish", Map.of()).statusCode(200);
        hall.post(hall.chair, "/addenda", Map.of("text", "Well done.")).statusCode(200);
        ada.get("/result", vote).then().statusCode(200);
        String publication = proposals.publication(vote.id());
        Votes.await(() -> rows("log_entry", "proposal_id", vote.id()) > 0);
        long logged = rows("log_entry", "proposal_id", vote.id());

        delete(hall);
        delete(hall);
        votes.dispatch("proposal.published.v1", vote.id(), publication);

        for (UUID key : List.of(vote.id(), id)) {
            assertThat(RehearsalEventHandler.VOTE_TABLES)
                    .allMatch(table -> rows(table, "proposal_id", key) == 0);
        }
        assertThat(RehearsalEventHandler.MEETING_TABLES)
                .allMatch(table -> rows(table, "meeting_id", id) == 0);
        // The log appends in the background, so the last records may have followed the count.
        assertThat(rows("log_entry", "proposal_id", vote.id())).isGreaterThanOrEqualTo(logged);
        hall.get(ada, "").statusCode(404);
        Votes.await(() -> ada.get("/result", vote).statusCode() == 404);
    }

    @Test
    void aRealMeetingIsNeverDeleted() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        hall.checkIn(hall.member(1));

        delete(hall);

        assertThat(rows("meeting_journal", "meeting_id", hall.meeting.id())).isOne();
    }

    @Test
    void noTableOfAVoteOrAMeetingIsLeftOut() throws IOException {
        assertThat(RehearsalEventHandler.VOTE_TABLES).hasSameElementsAs(shardedBy("proposal_id"));
        assertThat(RehearsalEventHandler.MEETING_TABLES).hasSameElementsAs(shardedBy("meeting_id"));
    }

    private static List<String> shardedBy(String column) throws IOException {
        return new ObjectMapper()
                .readTree(VSCHEMA.toFile()).path("tables").properties().stream()
                        .filter(table ->
                                table.getValue()
                                        .at("/column_vindexes/0/column")
                                        .asText()
                                        .equals(column))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    private void delete(Hall hall) {
        String payload = "{\"meetingId\":\"%s\"}".formatted(hall.meeting.id());
        EventContract.assertKept("rehearsal.deleted.v1", payload);
        proposals.meetings().delete(hall.meeting);
        votes.dispatch("rehearsal.deleted.v1", hall.meeting.id(), payload);
    }

    private long rows(String table, String column, UUID id) {
        String lane = table.equals("log_entry") ? " AND lane = 0" : "";
        Sql count =
                Sql.of("SELECT COUNT(*) FROM " + table + " WHERE " + column + " = ?" + lane, id);
        return count.first(primary, row -> row.getLong(1)).orElseThrow();
    }
}
