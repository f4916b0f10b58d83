package com.rechain.dao.voting.counting.archive.auditor;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Lets admins preview, create, list and revoke the auditors' links of a space. */
@ApplicationScoped
class SpaceAuditorLinks {
    private static final Duration LONGEST_PERIOD = Duration.ofDays(3_653);
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("3000-01-01T00:00:00Z");
    private static final int MAX_PERIODS = 100;

    private final AuditorLinks links;
    private final AuditContents contents;
    private final BallotBoxes boxes;
    private final MeetingFloors floors;

    SpaceAuditorLinks(
            AuditorLinks links, AuditContents contents, BallotBoxes boxes, MeetingFloors floors) {
        this.links = links;
        this.contents = contents;
        this.boxes = boxes;
        this.floors = floors;
    }

    /** A valid link, without its secret. */
    @Schema(name = "ListedAuditorLink")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record Listed(
            @Schema(description = "The id of the vote or the meeting; a period has one of its own")
                    UUID id,
            AuditScope.Kind kind,
            @Schema(description = "Of the vote or the meeting") @Nullable String title,
            AuditScope.@Nullable Period period,
            Instant expiresAt) {}

    AuditView preview(UUID spaceId, AuditScopeRequest request) {
        return previewOf(scope(spaceId, request));
    }

    AuditorLinkView make(UUID spaceId, AuditScopeRequest request) {
        AuditScope scope = scope(spaceId, request);
        if (scope.period() != null) {
            previewOf(scope);
            if (links.ofSpace(spaceId).stream()
                            .filter(link -> link.scope().period() != null)
                            .count()
                    >= MAX_PERIODS) {
                throw PlatformProblem.STATE_CONFLICT.exception(
                        "A space can have %d links for periods at a time. End one first."
                                .formatted(MAX_PERIODS));
            }
        }
        return links.create(scope);
    }

    List<Listed> list(UUID spaceId) {
        return links.ofSpace(spaceId).stream().map(this::listed).toList();
    }

    /** Revokes a link. Does nothing if the space has no such link. */
    void end(UUID spaceId, UUID id) {
        if (links.findById(id).filter(link -> link.scope().spaceId().equals(spaceId)).isPresent()) {
            links.revoke(id);
        }
    }

    private AuditView previewOf(AuditScope scope) {
        AuditView view = contents.list(scope, links.nextExpiry());
        if (!view.complete()) {
            throw malformed(
                    "until",
                    "votes",
                    "The period has more than %d votes. Make links for shorter ones."
                            .formatted(AuditContents.MAX_VOTES));
        }
        return view;
    }

    private Listed listed(AuditorLinks.Link link) {
        AuditScope scope = link.scope();
        String title =
                scope.kind() == AuditScope.Kind.MEETING
                        ? floors.find(scope.id())
                                .map(floor -> floor.meeting().details().title())
                                .orElse(null)
                        : link.title();
        return new Listed(scope.id(), scope.kind(), title, scope.period(), link.expiresAt());
    }

    private AuditScope scope(UUID spaceId, AuditScopeRequest request) {
        boolean isPeriod = request.from() != null || request.until() != null;
        if (request.voteId() != null && request.meetingId() == null && !isPeriod) {
            return boxes.find(request.voteId())
                    .filter(box -> box.spaceId().equals(spaceId))
                    .map(AuditScope::ofVote)
                    .orElseThrow(() -> notFound("vote"));
        }
        if (request.meetingId() != null && request.voteId() == null && !isPeriod) {
            return ofMeeting(spaceId, request.meetingId());
        }
        if (request.from() != null
                && request.until() != null
                && request.voteId() == null
                && request.meetingId() == null) {
            return ofPeriod(spaceId, request.from(), request.until());
        }
        throw PlatformProblem.MALFORMED_REQUEST.exception(
                "Send either voteId, or meetingId, or both from and until.");
    }

    private AuditScope ofMeeting(UUID spaceId, UUID meetingId) {
        MeetingState state =
                floors.read(meetingId)
                        .map(MeetingFloorState::meeting)
                        .filter(meeting -> meeting.spaceId().equals(spaceId))
                        .orElseThrow(() -> notFound("meeting"))
                        .state();
        if (state != MeetingState.FINISHED) {
            throw new ProblemException(
                    VotingProblem.MEETING_STATE
                            .with(
                                    "A meeting can have an auditor's link once its minutes are finished.")
                            .and("state", state));
        }
        return new AuditScope(meetingId, spaceId, AuditScope.Kind.MEETING, null, true);
    }

    private static AuditScope ofPeriod(UUID spaceId, Instant from, Instant until) {
        if (from.isBefore(EARLIEST) || from.isAfter(LATEST)) {
            throw malformed("from", "range", "A period begins in a year from 2000 to 2999.");
        }
        if (!until.isAfter(from) || until.isAfter(from.plus(LONGEST_PERIOD))) {
            throw malformed(
                    "until",
                    "range",
                    "A period ends after its start, and lasts at most ten years.");
        }
        AuditScope.Period period =
                new AuditScope.Period(
                        from.truncatedTo(ChronoUnit.MICROS), until.truncatedTo(ChronoUnit.MICROS));
        return new AuditScope(Ids.next(), spaceId, AuditScope.Kind.PERIOD, period, true);
    }

    private static ProblemException malformed(String field, String rule, String why) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST.with(why).because(field, rule, why));
    }

    private static ProblemException notFound(String what) {
        return PlatformProblem.NOT_FOUND.exception("The space has no such " + what + ".");
    }
}
