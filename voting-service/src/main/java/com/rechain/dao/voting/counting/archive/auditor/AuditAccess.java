package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks what an auditor may read with a secret link, without an account. A wrong secret, an
 * expired link and a vote outside the link's scope all get the same error.
 */
@ApplicationScoped
public class AuditAccess {
    /** The HTTP header that carries the link's secret. */
    public static final String HEADER = "Auditor-Link";

    public static final String SECRET_DESCRIPTION = "What follows the # in an auditor's link";

    private final AuditorLinks links;
    private final BallotBoxes boxes;
    private final MeetingFloors floors;
    private final PrimaryFirstReads reads;

    AuditAccess(
            AuditorLinks links, BallotBoxes boxes, MeetingFloors floors, PrimaryFirstReads reads) {
        this.links = links;
        this.boxes = boxes;
        this.floors = floors;
        this.reads = reads;
    }

    /** The vote, if the link covers it. */
    public Optional<Box> findVote(String secret, UUID proposalId) {
        return links.findBySecret(secret).flatMap(link -> voteIn(link.scope(), proposalId));
    }

    /** The finished meeting; throws {@code not-found} unless the link covers it. */
    public MeetingFloorState meeting(@Nullable String secret, UUID meetingId) {
        return meetingIn(link(secret).scope(), meetingId).orElseThrow(AuditAccess::notFound);
    }

    AuditorLinks.Link link(@Nullable String secret) {
        return Optional.ofNullable(secret)
                .flatMap(links::findBySecret)
                .orElseThrow(AuditAccess::notFound);
    }

    /** The link's scope; throws unless the link may read names. */
    AuditScope requireNameAccess(@Nullable String secret) {
        AuditScope scope = link(secret).scope();
        if (!scope.showsNames()) {
            throw PlatformProblem.FORBIDDEN.exception(
                    "This link was made before links showed names. Ask an admin for a new one.");
        }
        return scope;
    }

    /** A closed vote; throws unless the link covers it and may read names. */
    Box requireClosedVote(@Nullable String secret, UUID proposalId) {
        return voteIn(requireNameAccess(secret), proposalId)
                .filter(_ ->
                        boxes.status(proposalId)
                                .filter(status -> status.state() == BoxState.CLOSED)
                                .isPresent())
                .orElseThrow(AuditAccess::notFound);
    }

    /** The finished meeting, if the scope names it or its period covers one of the votes. */
    Optional<MeetingFloorState> meetingIn(AuditScope scope, UUID meetingId) {
        boolean isNamed = scope.kind() == AuditScope.Kind.MEETING && scope.id().equals(meetingId);
        if (!isNamed && scope.period() == null) {
            return Optional.empty();
        }
        return floors.read(meetingId)
                .filter(floor -> floor.meeting().spaceId().equals(scope.spaceId()))
                .filter(floor ->
                        floor.meeting().state() == MeetingState.FINISHED
                                && !floor.meeting().isRehearsal())
                .filter(floor ->
                        isNamed
                                || anyInPeriod(
                                        scope,
                                        floor.meeting().votes().stream()
                                                .map(MeetingVote::proposalId)
                                                .toList()));
    }

    private Optional<Box> voteIn(AuditScope scope, UUID proposalId) {
        return boxes.find(proposalId)
                .filter(box -> box.spaceId().equals(scope.spaceId()))
                .filter(box ->
                        scope.id().equals(proposalId)
                                || anyInPeriod(scope, List.of(proposalId))
                                || Optional.ofNullable(box.meeting())
                                        .flatMap(part -> meetingIn(scope, part.meetingId()))
                                        .isPresent());
    }

    private boolean anyInPeriod(AuditScope scope, List<UUID> votes) {
        AuditScope.Period period = scope.period();
        return period != null
                && !votes.isEmpty()
                && reads.read(connection -> BoxRows.statuses(connection, votes)).values().stream()
                        .anyMatch(
                                status -> status.isUnsealed() && period.contains(status.endsAt()));
    }

    private static ProblemException notFound() {
        return PlatformProblem.NOT_FOUND.exception(
                "This auditor's link has ended, is not complete, or does not cover this.");
    }
}
