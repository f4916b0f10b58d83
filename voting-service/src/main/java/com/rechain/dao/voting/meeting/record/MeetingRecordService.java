package com.rechain.dao.voting.meeting.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.box.paper.ConfirmedTellerSheet;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.counting.result.StoredResult;
import com.rechain.dao.voting.log.store.LogRecordRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the facts for a meeting's minutes from its votes. */
@ApplicationScoped
class MeetingRecordService {

    private final MeetingFloors floors;
    private final BallotBoxes boxes;
    private final Primary primary;
    private final MinutesLifecycle minutes;

    MeetingRecordService(
            MeetingFloors floors, BallotBoxes boxes, Primary primary, MinutesLifecycle minutes) {
        this.floors = floors;
        this.boxes = boxes;
        this.primary = primary;
        this.minutes = minutes;
    }

    MeetingRecord collect(MeetingFloorState floor) {
        Meeting meeting = floor.meeting();
        MeetingRecord.MinutesSeal seal = minutes.ensureSealed(meeting).orElse(null);
        List<String> addenda = minutes.addenda(meeting);
        List<Box> votes =
                meeting.votes().stream()
                        .flatMap(vote -> boxes.find(vote.proposalId()).stream())
                        .toList();
        Set<UUID> people =
                floor.journal().lines().stream()
                        .map(JournalLine::memberId)
                        .collect(Collectors.toCollection(HashSet::new));
        return primary.call(connection -> {
            List<MeetingRecord.MeetingVoteRecord> held = new ArrayList<>();
            for (Box box : votes) {
                held.add(vote(connection, box, people));
            }
            AttendeeWeights weights = AttendeeWeights.read(connection, votes, people);
            return new MeetingRecord(
                    meeting.id(),
                    seal,
                    weights.attendees(),
                    weights.scale().decimals(),
                    weights.scale().unit(),
                    held,
                    addenda);
        });
    }

    /** The start of the first meeting, if this is a second meeting; otherwise null. */
    @Nullable Instant firstMeetingAt(Meeting meeting) {
        return Optional.ofNullable(meeting.origin())
                .filter(origin -> origin.kind() == MeetingOrigin.CopyKind.SECOND_MEETING)
                .flatMap(origin -> floors.find(origin.meetingId()))
                .map(first -> first.meeting().details().startsAt())
                .orElse(null);
    }

    /** Builds a vote's record, and adds its attendees to {@code people}. */
    private static MeetingRecord.MeetingVoteRecord vote(
            Connection connection, Box box, Set<UUID> people) throws SQLException {
        UUID proposalId = box.proposalId();
        MeetingPart part = Objects.requireNonNull(box.meeting());
        BoxStatus status = BoxRows.status(connection, proposalId).orElseThrow();
        Optional<StoredResult> result = ResultRows.find(connection, proposalId);
        Optional<JsonNode> attended =
                LogRecordRows.document(connection, proposalId, VoteRecord.Kind.ATTENDED)
                        .map(text -> StrictJson.parse(text).orElseThrow());
        people.addAll(ids(attended, "inPerson"));
        people.addAll(ids(attended, "represented"));
        return new MeetingRecord.MeetingVoteRecord(
                proposalId,
                status.state() == BoxState.CANCELED
                        ? status.state().name()
                        : result.map(StoredResult::outcome).orElse(null),
                result.map(StoredResult::resultHash).orElse(null),
                status.startsAt(),
                status.endsAt(),
                part.heldAt(),
                part.excluded(),
                attended.map(MeetingRecord.VoteAttendance::of).orElse(null),
                result.isPresent() ? ConfirmedTellerSheet.count(connection, box) : null,
                ids(attended, "removedRows"),
                ids(attended, "waivedBy"));
    }

    private static List<UUID> ids(Optional<JsonNode> attended, String field) {
        return attended.stream()
                .flatMap(fields -> fields.path(field).valueStream())
                .map(id -> UUID.fromString(id.asText()))
                .toList();
    }
}
