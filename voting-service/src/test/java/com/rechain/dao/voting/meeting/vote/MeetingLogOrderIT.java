package com.rechain.dao.voting.meeting.vote;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.proposal.ProposalServiceClient;
import com.rechain.dao.voting.log.store.LogEntryRows;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.PublicLog;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of a meeting and its votes keep their order, whichever event comes first. */
@QuarkusTest
class MeetingLogOrderIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject Tellers tellers;
    @Inject Primary primary;
    @Inject ProposalServiceClient publications;
    @Inject ObjectMapper json;
    @Inject BallotBoxes boxes;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVoteThatArrivesBeforeItsMeetingFollowsItsOpening(boolean byEvent) {
        Hall hall = new Hall(proposals, users.aSpace(), "POSTAL");
        UUID vote = hall.meeting.open(hall.motion());

        if (byEvent) {
            votes.dispatch(
                    "proposal.published.v1",
                    vote,
                    UncheckedJson.text(json, publications.published(vote).orElseThrow()));
        } else {
            assertThat(boxes.find(vote)).isPresent();
        }

        assertThat(
                        List.of(
                                position(hall.meeting.id(), Kind.NOTICE),
                                position(hall.meeting.id(), Kind.OPENED),
                                position(vote, Kind.PUBLISHED)))
                .isSorted();
    }

    @Test
    void aRepeatFollowsTheCancellationWhoseEventIsLate() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        UUID item = hall.motion();
        Proposal first = hall.open(item);
        tellers.close(hall, first);
        UUID moderator = UUID.randomUUID();
        hall.meeting
                .json()
                .withObject("/items/0/votes/0")
                .put("outcome", "CANCELED")
                .put("canceledBy", moderator.toString());
        hall.meeting.markChanged();

        Proposal second = hall.open(item);

        assertThat(position(first.id(), Kind.CANCELED))
                .isLessThan(position(second.id(), Kind.PUBLISHED));
        assertThat(canceledBy(first)).isEqualTo(moderator.toString());
    }

    @Test
    void theMinutesWaitUntilItIsKnownWhoHasCanceled() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        Proposal vote = hall.open(hall.motion());
        tellers.close(hall, vote);
        hall.meeting.json().withObject("/items/0/votes/0").put("outcome", "CANCELED");
        hall.meeting.markChanged();
        hall.post(hall.chair, "/finish", Map.of()).statusCode(503);

        cancel(vote, hall.chair.userId());
        hall.post(hall.chair, "/finish", Map.of()).statusCode(200);

        assertThat(position(vote.id(), Kind.CANCELED))
                .isLessThan(position(hall.meeting.id(), Kind.MINUTES));
        assertThat(canceledBy(vote)).isEqualTo(hall.chair.userId().toString());
    }

    @Test
    void thePlatformCancelsWithoutAnAccount() {
        Proposal vote = votes.open(Proposal.running(users.aSpace().id()));

        cancel(vote, new UUID(0, 0));

        assertThat(canceledBy(vote)).isNull();
    }

    private void cancel(Proposal vote, UUID by) {
        votes.dispatch(
                "proposal.canceled.v1",
                vote.id(),
                "{\"proposalId\":\"%s\",\"canceledBy\":\"%s\"}".formatted(vote.id(), by));
    }

    private String canceledBy(Proposal vote) {
        return Hall.logged(primary, vote.id(), Kind.CANCELED).getFirst().required("by").textValue();
    }

    private long position(UUID id, Kind kind) {
        var entry =
                primary.call(connection -> LogRecordRows.find(connection, id, kind)).orElseThrow();
        PublicLog.proof(entry);
        return primary.call(connection -> LogEntryRows.position(connection, entry)).orElseThrow();
    }
}
