package com.rechain.dao.user.spaces.members.membership;

/** The result of leaving a space. */
public sealed interface LeaveOutcome {
    /** The caller is not a member any more. This is also the result of leaving again. */
    record Left() implements LeaveOutcome {}

    record LastOwner() implements LeaveOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements LeaveOutcome {}
}
