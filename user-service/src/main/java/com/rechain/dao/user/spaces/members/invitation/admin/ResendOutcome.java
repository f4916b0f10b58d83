package com.rechain.dao.user.spaces.members.invitation.admin;

/** The result of sending all pending invitations of a space again. */
sealed interface ResendOutcome {
    record Resent(int number) implements ResendOutcome {}

    /** The space has sent as many invitations as it may in 24 hours. */
    record TooManyToday() implements ResendOutcome {}

    record NotAllowed() implements ResendOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements ResendOutcome {}
}
