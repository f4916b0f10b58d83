package com.rechain.dao.voting.meeting.access;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.box.space.SpaceRoles;
import com.rechain.dao.voting.box.space.SpaceVisibility;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * Finds a meeting and checks the current caller's role in it; throws a problem if either is
 * missing. An officer (chair, secretary or teller) must still be a member. A caller who uses a link
 * from a mail or a letter never counts as an officer.
 */
@ApplicationScoped
public class MeetingFloorAccess {
    private final MeetingFloors floors;
    private final SpaceVisibility visibility;
    private final Memberships members;
    private final CurrentCaller caller;

    MeetingFloorAccess(
            MeetingFloors floors,
            SpaceVisibility visibility,
            Memberships members,
            CurrentCaller caller) {
        this.floors = floors;
        this.visibility = visibility;
        this.members = members;
        this.caller = caller;
    }

    public UUID userId() {
        return caller.require().userId();
    }

    /** The meeting, if the caller may see its space. */
    public MeetingFloorState requireReader(UUID meetingId) {
        return floors.find(meetingId)
                .filter(floor -> maySee(floor, caller.userId()))
                .orElseThrow(
                        () -> PlatformProblem.NOT_FOUND.exception("There is no such meeting."));
    }

    public MeetingFloorState requireMember(UUID meetingId) {
        MeetingFloorState floor = requireReader(meetingId);
        if (role(floor, userId()).isEmpty()) {
            throw forbidden("Only members of the space take part in its meetings.");
        }
        return floor;
    }

    /** The meeting, if the caller is an officer, owner or admin. Use it for reads. */
    public MeetingFloorState requireOfficerOrAdmin(UUID meetingId) {
        MeetingFloorState floor = requireMember(meetingId);
        boolean isAllowedByCachedCopy =
                floor.meeting().officers().includes(userId())
                        || role(floor, userId()).filter(SpaceRole::isOwnerOrAdmin).isPresent();
        return isAllowedByCachedCopy && !caller.require().hasBallotLink()
                ? floor
                : requireOfficer(meetingId);
    }

    public MeetingFloorState requireOfficer(UUID meetingId) {
        return requireOffice(meetingId, MeetingOfficers::includes, "an officer");
    }

    /** The meeting, if the caller is its chair or its secretary. */
    public MeetingFloorState requireLeader(UUID meetingId) {
        return requireOffice(meetingId, MeetingOfficers::leads, "the chair or the secretary");
    }

    public MeetingFloorState requireChair(UUID meetingId) {
        return requireOffice(
                meetingId, (officers, user) -> officers.chairId().equals(user), "the chair");
    }

    public MeetingFloorState requireChairOrAdmin(UUID meetingId) {
        boolean isAdmin =
                role(requireMember(meetingId), userId())
                        .filter(SpaceRole::isOwnerOrAdmin)
                        .isPresent();
        return requireOffice(
                meetingId,
                (officers, user) -> isAdmin || officers.chairId().equals(user),
                "an admin or the chair");
    }

    /** Whether a person may see the meeting; a rehearsal is for members. Works outside requests. */
    public boolean maySee(MeetingFloorState floor, Optional<UUID> userId) {
        Meeting meeting = floor.meeting();
        if (meeting.isRehearsal() && meeting.state() == MeetingState.CANCELED) {
            return false;
        }
        return (!meeting.isRehearsal() && !visibility.isPrivate(meeting.spaceId()))
                || userId.flatMap(user -> role(floor, user)).isPresent();
    }

    /**
     * Refetches the meeting, so that changes to officers or the agenda apply before their event.
     */
    private MeetingFloorState requireOffice(
            UUID meetingId, BiPredicate<MeetingOfficers, UUID> holdsOffice, String office) {
        requireMember(meetingId);
        MeetingFloorState floor = floors.refresh(meetingId);
        if (caller.require().hasBallotLink()
                || !holdsOffice.test(floor.meeting().officers(), userId())) {
            throw forbidden("Only %s of the meeting can do this.".formatted(office));
        }
        return floor;
    }

    private Optional<SpaceRole> role(MeetingFloorState floor, UUID userId) {
        return switch (members.find(floor.meeting().spaceId(), userId)) {
            case Membership.Member(SpaceRole role) -> Optional.of(role);
            case Membership.NotMember _ -> Optional.empty();
            // If user-service is down, checked-in people and officers still count as members.
            case Membership.Unknown _
                    when floor.desk().present().contains(userId)
                            || floor.meeting().officers().includes(userId) ->
                    Optional.of(SpaceRole.MEMBER);
            case Membership.Unknown _ ->
                    throw new ProblemException(SpaceRoles.membershipUnavailable());
        };
    }

    private static ProblemException forbidden(String detail) {
        return PlatformProblem.FORBIDDEN.exception(detail);
    }
}
