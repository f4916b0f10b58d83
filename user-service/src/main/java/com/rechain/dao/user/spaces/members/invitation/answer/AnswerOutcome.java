package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.user.spaces.core.roster.MemberView;

/** The result of answering an invitation. */
public sealed interface AnswerOutcome {
    record Joined(MemberView member) implements AnswerOutcome {}

    /** The person was a member already. Their role and weight stay. */
    record AlreadyMember(MemberView member) implements AnswerOutcome {}

    record Declined() implements AnswerOutcome {}

    /** The invitation has expired, or was answered or revoked. */
    record Closed() implements AnswerOutcome {}

    record Banned() implements AnswerOutcome {}

    /** The person was removed: an open link is not enough to come back. */
    record NeedsOwnInvitation() implements AnswerOutcome {}

    /** There is no such invitation for this person. */
    record UnknownInvitation() implements AnswerOutcome {}
}
