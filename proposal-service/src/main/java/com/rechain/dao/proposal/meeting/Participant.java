package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import java.util.UUID;

/**
 * A member who acts in a meeting. Officers can change, so roles are checked under the meeting's
 * lock. A "leader" is the chair or the secretary.
 *
 * @param signedIn false if the member uses a personal link or a letter's code, and so cannot act as
 *     officer or admin
 */
public record Participant(UUID id, SpaceRole role, boolean signedIn) {

    /** A member whose sign-in voting-service has checked. */
    public static Participant signedIn(UUID id) {
        return new Participant(id, SpaceRole.MEMBER, true);
    }

    public boolean isAdmin() {
        return signedIn && role.isAtLeast(SpaceRole.ADMIN);
    }

    public boolean leads(Meeting meeting) {
        return signedIn && meeting.officers().leads(id);
    }

    public void requireAdmin() {
        require(isAdmin(), "admins of the space");
    }

    public void requireChair(Meeting meeting) {
        require(chairs(meeting), "the chair");
    }

    public void requireChairOrAdmin(Meeting meeting) {
        require(chairs(meeting) || isAdmin(), "the chair and admins of the space");
    }

    public void requireLeaderOrAdmin(Meeting meeting) {
        require(leads(meeting) || isAdmin(), "the chair, the secretary and admins of the space");
    }

    public void requireLeader(Meeting meeting) {
        require(leads(meeting), "the chair and the secretary");
    }

    public void requireOfficer(Meeting meeting) {
        require(signedIn && meeting.officers().includes(id), "officers of the meeting");
    }

    private boolean chairs(Meeting meeting) {
        return signedIn && meeting.officers().chairId().equals(id);
    }

    private static void require(boolean allowed, String who) {
        MeetingRefusals.require(
                allowed, PlatformProblem.FORBIDDEN, "Only " + who + " may do this.");
    }
}
