package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.meeting.floor.OutcomeReporter;
import com.rechain.dao.voting.meeting.vote.MeetingLogOrder;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Finishes a meeting's minutes: proposal-service freezes the notes, and then the hashes of the
 * notes and of the attendance log go into the public log ("sealing").
 */
@ApplicationScoped
class MinutesLifecycle {

    private final MeetingFloors floors;
    private final OutcomeReporter outcomes;
    private final MeetingsApi meetings;
    private final MeetingLogOrder order;
    private final Primary primary;

    MinutesLifecycle(
            MeetingFloors floors,
            OutcomeReporter outcomes,
            @RestClient MeetingsApi meetings,
            MeetingLogOrder order,
            Primary primary) {
        this.floors = floors;
        this.outcomes = outcomes;
        this.meetings = meetings;
        this.order = order;
        this.primary = primary;
    }

    /**
     * Reports outstanding results and finishes the minutes.
     *
     * @throws ProblemException if proposal-service refuses
     */
    MeetingFloorState finish(MeetingFloorState floor, UUID officer) {
        outcomes.report(floor);
        return floors.store(meetings.finish(floor.id(), new MeetingsApi.Act(officer)));
    }

    /** Adds an addendum. Logs the minutes first; storing the new copy then logs the addendum. */
    MeetingFloorState addAddendum(MeetingFloorState floor, UUID officer, String text) {
        ensureSealed(floor.meeting());
        return floors.store(meetings.add(floor.id(), new MeetingsApi.Addendum(officer, text)));
    }

    /** The records of the addenda as the log commits to them, the oldest first. */
    List<String> addenda(Meeting meeting) {
        if (meeting.step(MeetingStep.StepKind.ADDENDUM).isEmpty()) {
            return List.of();
        }
        return primary.call(connection -> LogRecordRows.addenda(connection, meeting.id())).stream()
                .sorted(
                        Comparator.comparing(record ->
                                Instant.parse(
                                        StrictJson.parse(record)
                                                .orElseThrow()
                                                .path("at")
                                                .asText())))
                .toList();
    }

    /**
     * The log record of finished minutes; empty if unfinished. Appends it on first use, so that a
     * failure between the two services needs no repair.
     */
    Optional<MeetingRecord.MinutesSeal> ensureSealed(Meeting meeting) {
        if (meeting.state() != MeetingState.FINISHED) {
            return Optional.empty();
        }
        return primary.call(connection -> logged(connection, meeting.id()))
                .or(() -> {
                    order.beforeMinutes(meeting);
                    return primary.transact(connection -> log(connection, meeting.id()));
                })
                .map(MeetingRecord.MinutesSeal::of);
    }

    private Optional<String> log(Connection connection, UUID meetingId) throws SQLException {
        MeetingFloorState floor = floors.lock(connection, meetingId);
        if (logged(connection, meetingId).isEmpty()) {
            MeetingStep finished =
                    floor.meeting().step(MeetingStep.StepKind.FINISHED).orElseThrow();
            LogRecordRows.append(
                    connection,
                    MeetingRecords.minutes(
                            meetingId,
                            floor.desk().file(),
                            MeetingArchives.notes(floor.meeting()),
                            Objects.requireNonNull(finished.by()),
                            finished.at()));
        }
        return logged(connection, meetingId);
    }

    private static Optional<String> logged(Connection connection, UUID meetingId)
            throws SQLException {
        return LogRecordRows.document(connection, meetingId, VoteRecord.Kind.MINUTES);
    }
}
