package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the votes and meetings that an auditor's link covers. */
@ApplicationScoped
class AuditContents {
    static final int MAX_VOTES = 5_000;

    /** How far back weight changes are shown: only changes before a vote's start affect it. */
    private static final Duration CHANGES_BEFORE = Duration.ofDays(90);

    private static final int TITLES_PER_CALL = 100;
    private static final String ENDED_VOTES =
            """
            SELECT proposal_id, title, ends_at, state, meeting FROM box
            WHERE state IN ('CLOSED', 'CANCELED') AND NOT rehearsal\
            """;

    private final AuditAccess access;
    private final BallotBoxes boxes;
    private final VoteTitleLookup titles;
    private final PrimaryFirstReads reads;
    private final AuditDataClient people;

    AuditContents(
            AuditAccess access,
            BallotBoxes boxes,
            VoteTitleLookup titles,
            PrimaryFirstReads reads,
            AuditDataClient people) {
        this.access = access;
        this.boxes = boxes;
        this.titles = titles;
        this.reads = reads;
        this.people = people;
    }

    private record Row(
            UUID id,
            @Nullable String title,
            Instant endsAt,
            boolean canceled,
            @Nullable UUID meetingId) {}

    AuditView list(AuditScope scope, Instant expiresAt) {
        List<Row> found = votes(scope);
        List<Row> rows = found.stream().limit(MAX_VOTES).toList();
        List<Meeting> meetings =
                Stream.concat(
                                Stream.of(scope.id())
                                        .filter(_ -> scope.kind() == AuditScope.Kind.MEETING),
                                rows.stream().map(Row::meetingId).filter(Objects::nonNull))
                        .distinct()
                        .flatMap(id -> access.meetingIn(scope, id).stream())
                        .map(MeetingFloorState::meeting)
                        .sorted(Comparator.comparing(meeting -> meeting.details().startsAt()))
                        .toList();
        Set<UUID> listedMeetingIds = meetings.stream().map(Meeting::id).collect(Collectors.toSet());
        return new AuditView(
                people.space(scope.spaceId()),
                scope.kind(),
                expiresAt,
                scope.showsNames(),
                periodOfChanges(scope),
                meetings.stream().map(AuditContents::view).toList(),
                views(
                        rows.stream()
                                .filter(row ->
                                        row.meetingId() == null
                                                || !listedMeetingIds.contains(row.meetingId()))
                                .toList()),
                found.size() <= MAX_VOTES);
    }

    /** The period for which a link shows changes of weights. */
    AuditScope.Period periodOfChanges(AuditScope scope) {
        return switch (scope.kind()) {
            case PERIOD -> Objects.requireNonNull(scope.period());
            case VOTE -> {
                BoxStatus vote = boxes.status(scope.id()).orElseThrow();
                yield new AuditScope.Period(vote.startsAt().minus(CHANGES_BEFORE), vote.endsAt());
            }
            case MEETING -> {
                Meeting meeting = access.meetingIn(scope, scope.id()).orElseThrow().meeting();
                Instant finishedAt = meeting.steps().getLast().at();
                Instant start = Collections.min(List.of(meeting.details().startsAt(), finishedAt));
                yield new AuditScope.Period(start.minus(CHANGES_BEFORE), finishedAt);
            }
        };
    }

    private List<Row> votes(AuditScope scope) {
        if (scope.kind() == AuditScope.Kind.MEETING) {
            return List.of();
        }
        AuditScope.Period period = scope.period();
        Sql query =
                period == null
                        ? Sql.of(ENDED_VOTES).add(" AND proposal_id = ?", scope.id())
                        : Sql.of(ENDED_VOTES)
                                .add(
                                        " AND space_id = ? AND ends_at >= ? AND ends_at < ? ORDER BY ends_at, proposal_id LIMIT ?",
                                        scope.spaceId(),
                                        period.from(),
                                        period.until(),
                                        MAX_VOTES + 1);
        return reads.read(connection -> query.list(connection, AuditContents::read));
    }

    private List<AuditView.Vote> views(List<Row> rows) {
        Map<UUID, String> fetched = new HashMap<>();
        rows.stream()
                .filter(row -> row.title() == null)
                .map(Row::id)
                .gather(Gatherers.windowFixed(TITLES_PER_CALL))
                .forEach(ids -> fetched.putAll(titles.fetchAndStore(ids)));
        return rows.stream()
                .map(row ->
                        new AuditView.Vote(
                                row.id(),
                                Objects.requireNonNullElse(
                                        row.title(),
                                        fetched.getOrDefault(row.id(), row.id().toString())),
                                row.endsAt(),
                                row.canceled()))
                .toList();
    }

    private static AuditView.FinishedMeeting view(Meeting meeting) {
        return new AuditView.FinishedMeeting(
                meeting.id(),
                meeting.details().title(),
                meeting.details().startsAt(),
                meeting.votes().stream().map(MeetingVote::proposalId).toList());
    }

    private static Row read(ResultSet row) throws SQLException {
        String part = row.getString(5);
        return new Row(
                Columns.id(row, 1),
                row.getString(2),
                Columns.instant(row, 3),
                BoxState.valueOf(row.getString(4)) == BoxState.CANCELED,
                part == null
                        ? null
                        : UUID.fromString(
                                StrictJson.parse(part).orElseThrow().path("meetingId").asText()));
    }
}
