package com.rechain.dao.user.spaces.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.ballotlink.VoteClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * Checks the caller's role in a meeting, and throws {@code not-found} or {@code forbidden}. Each
 * method calls proposal-service, so call it outside a transaction.
 */
@ApplicationScoped
public class MeetingGuard {

    private final SpaceService spaces;
    private final Roster roster;
    private final VoteClient meetings;
    private final CurrentCaller caller;

    MeetingGuard(SpaceService spaces, Roster roster, VoteClient meetings, CurrentCaller caller) {
        this.spaces = spaces;
        this.roster = roster;
        this.meetings = meetings;
        this.caller = caller;
    }

    public Meeting forMember(String idOrSlug, UUID meetingId) {
        return require(idOrSlug, meetingId, (_, _) -> true, "members");
    }

    public Meeting forOfficer(String idOrSlug, UUID meetingId) {
        return require(
                idOrSlug,
                meetingId,
                MeetingOfficers::includes,
                "owners, admins and the officers of the meeting");
    }

    /** Returns the meeting if the caller is its chair or secretary, an owner or an admin. */
    public Meeting forLeader(String idOrSlug, UUID meetingId) {
        return require(
                idOrSlug,
                meetingId,
                MeetingOfficers::leads,
                "owners, admins, the chair and the secretary");
    }

    /** Whether {@link #forLeader} would let the caller pass. */
    public boolean leads(Meeting meeting) {
        UUID userId = caller.require().userId();
        return meeting.officers().leads(userId)
                || roster.role(meeting.spaceId(), userId)
                        .filter(SpaceRole::isOwnerOrAdmin)
                        .isPresent();
    }

    /**
     * Throws {@code state-conflict} unless the meeting has been announced and its minutes are not
     * finished. Canceled meetings and rehearsals are rejected too.
     *
     * @param refusal the start of the error message for a rehearsal
     */
    public static Meeting requireUnderWay(Meeting meeting, String refusal) {
        if (meeting.isRehearsal()) {
            throw new ProblemException(
                    PlatformProblem.STATE_CONFLICT
                            .with(
                                    refusal
                                            + " in a rehearsal, because a rehearsal changes nothing outside itself.")
                            .because("meetingId", "rehearsal", "must not be a rehearsal"));
        }
        if (meeting.state() != MeetingState.NOTICED && meeting.state() != MeetingState.ENDED) {
            throw PlatformProblem.STATE_CONFLICT.exception(
                    "This is possible from the notice until the minutes are finished.");
        }
        return meeting;
    }

    private Meeting require(
            String idOrSlug,
            UUID meetingId,
            BiPredicate<MeetingOfficers, UUID> hasOffice,
            String allowed) {
        UUID userId = caller.require().userId();
        UUID spaceId =
                spaces.findVisible(SpaceKey.parse(idOrSlug), userId)
                        .orElseThrow(() -> new ProblemException(NotFound.space()))
                        .id();
        boolean isAdmin =
                roster.role(spaceId, userId).orElseThrow(() -> forbidden(allowed)).isOwnerOrAdmin();
        Meeting meeting =
                meetings.meeting(spaceId, meetingId)
                        .filter(found -> isAdmin || found.state() != MeetingState.DRAFT)
                        .orElseThrow(() ->
                                PlatformProblem.NOT_FOUND.exception(
                                        "The space has no such meeting."));
        if (!isAdmin && !hasOffice.test(meeting.officers(), userId)) {
            throw forbidden(allowed);
        }
        return meeting;
    }

    private static ProblemException forbidden(String allowed) {
        return PlatformProblem.FORBIDDEN.exception("Only " + allowed + " may do this.");
    }
}
