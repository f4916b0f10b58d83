package com.rechain.dao.voting.meeting.floor;

import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.meeting.Floors;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.counting.result.StoredResult;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Tells proposal-service of a meeting's results ahead of their events. It then adopts amendments
 * and offers second rounds.
 */
@ApplicationScoped
public class OutcomeReports {
    private final MeetingsApi meetings;
    private final Floors floors;
    private final Primary primary;

    OutcomeReports(@RestClient MeetingsApi meetings, Floors floors, Primary primary) {
        this.meetings = meetings;
        this.floors = floors;
        this.primary = primary;
    }

    /** Reports the results that the meeting lacks, and returns it with them. */
    public FloorState report(FloorState floor) {
        FloorState latest = floor;
        for (MeetingVote vote : floor.meeting().votes()) {
            if (vote.outcome() == null) {
                latest =
                        primary.call(connection -> ResultRows.find(connection, vote.proposalId()))
                                .map(result ->
                                        floors.store(meetings.decided(floor.id(), decided(result))))
                                .orElse(latest);
            }
        }
        return latest;
    }

    private static MeetingsApi.Decided decided(StoredResult result) {
        return new MeetingsApi.Decided(
                result.proposalId(),
                result.outcome(),
                StrictJson.parse(result.document()).orElseThrow());
    }
}
