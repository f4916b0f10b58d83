package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.user.spaces.core.roster.MemberView;

/** The result of joining a space. */
public sealed interface JoinOutcome {
    record Joined(MemberView member) implements JoinOutcome {}

    record AlreadyMember(MemberView member) implements JoinOutcome {}

    /** The caller must ask to join: the space requires it, or the caller was removed. */
    record ByRequest() implements JoinOutcome {}

    record ByInvitation() implements JoinOutcome {}

    record Banned() implements JoinOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements JoinOutcome {}
}
