package com.rechain.dao.voting.meeting.floor;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.counting.result.StoredResult;
import com.rechain.dao.voting.log.store.LogRecordRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Reports a meeting's results to proposal-service without waiting for their events, so that it can
 * adopt amendments and offer second rounds at once.
 */
@ApplicationScoped
public class OutcomeReporter {
    private final MeetingsApi meetings;
    private final MeetingFloors floors;
    private final Primary primary;

    OutcomeReporter(@RestClient MeetingsApi meetings, MeetingFloors floors, Primary primary) {
        this.meetings = meetings;
        this.floors = floors;
        this.primary = primary;
    }

    /**
     * Reports the results and cancellations that the meeting lacks; returns the updated meeting.
     */
    public MeetingFloorState report(MeetingFloorState floor) {
        MeetingFloorState latest = floor;
        for (MeetingVote vote : floor.meeting().votes()) {
            if (vote.outcome() == null) {
                latest = report(floor.id(), vote.proposalId()).map(floors::store).orElse(latest);
            }
        }
        return latest;
    }

    private Optional<Meeting> report(UUID meetingId, UUID proposalId) {
        return primary.call(connection -> ResultRows.find(connection, proposalId))
                .map(result -> meetings.decided(meetingId, decided(result)))
                .or(() ->
                        cancellation(proposalId)
                                .map(canceled -> meetings.canceled(meetingId, canceled)));
    }

    /** The cancellation to report. Only one made in this service has a reason in the log. */
    private Optional<MeetingsApi.Canceled> cancellation(UUID proposalId) {
        return primary.call(connection ->
                        LogRecordRows.document(connection, proposalId, VoteRecord.Kind.CANCELED))
                .map(document -> StrictJson.parse(document).orElseThrow())
                .filter(record -> record.has("reason"))
                .map(record ->
                        new MeetingsApi.Canceled(
                                proposalId,
                                UUID.fromString(record.path("by").asText()),
                                record.path("reason").asText()));
    }

    private static MeetingsApi.Decided decided(StoredResult result) {
        return new MeetingsApi.Decided(
                result.proposalId(),
                result.outcome(),
                StrictJson.parse(result.document()).orElseThrow());
    }
}
