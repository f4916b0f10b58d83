package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;

/** The result of setting the role and weight of a member. */
public sealed interface PutMemberOutcome {
    record Added(MemberView member) implements PutMemberOutcome {}

    record Changed(MemberView member) implements PutMemberOutcome {}

    /** The person has left, was removed or has declined before, so they must agree first. */
    record Invited(InvitationView invitation) implements PutMemberOutcome {}

    record Banned() implements PutMemberOutcome {}

    record NotAllowed() implements PutMemberOutcome {}

    record LastOwner() implements PutMemberOutcome {}

    record UnknownAccount() implements PutMemberOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements PutMemberOutcome {}

    /** The account cannot sign in, so it can neither join nor get a role. */
    record Addressless() implements PutMemberOutcome {}
}
