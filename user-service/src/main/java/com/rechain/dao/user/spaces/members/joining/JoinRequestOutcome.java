package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.user.spaces.core.roster.MemberView;

/** The result of asking to join a space, or of deciding about a request. */
sealed interface JoinRequestOutcome {
    record Asked(JoinRequestView request) implements JoinRequestOutcome {}

    /** An earlier request waits for a decision. It was not changed. */
    record AlreadyAsked(JoinRequestView request) implements JoinRequestOutcome {}

    record Admitted(MemberView member) implements JoinRequestOutcome {}

    /** The person was admitted before. Their role and weight stay. */
    record AdmittedBefore(MemberView member) implements JoinRequestOutcome {}

    /** The request was refused or withdrawn, or there is none any more. */
    record Ended() implements JoinRequestOutcome {}

    record AlreadyMember() implements JoinRequestOutcome {}

    /** Everyone can join at once. */
    record NotNeeded() implements JoinRequestOutcome {}

    /** The space admits only people who were invited. */
    record ByInvitation() implements JoinRequestOutcome {}

    record Banned() implements JoinRequestOutcome {}

    record NotAllowed() implements JoinRequestOutcome {}

    record UnknownRequest() implements JoinRequestOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements JoinRequestOutcome {}
}
