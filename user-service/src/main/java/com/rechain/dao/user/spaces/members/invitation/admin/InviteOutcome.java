package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import java.time.Duration;

/** The result of inviting a person, or of changing an invitation. */
sealed interface InviteOutcome {
    record Invited(InvitationView invitation) implements InviteOutcome {}

    /** The same invitation was pending already. Nothing was sent. */
    record AlreadyInvited(InvitationView invitation) implements InviteOutcome {}

    record SentAgain(InvitationView invitation) implements InviteOutcome {}

    record Revoked() implements InviteOutcome {}

    record AlreadyMember() implements InviteOutcome {}

    /** The corrected address has a pending invitation of its own. */
    record HasOtherInvitation() implements InviteOutcome {}

    /** The invitation is for an account, is an open link, or its address was erased. */
    record NoAddress() implements InviteOutcome {}

    record UserBanned() implements InviteOutcome {}

    /** The invitation was answered or revoked before. */
    record Closed() implements InviteOutcome {}

    /** A mail rate limit was reached. */
    record TooManyMails(Duration retryAfter) implements InviteOutcome {}

    record NotAllowed() implements InviteOutcome {}

    record UnknownUser() implements InviteOutcome {}

    record UnknownInvitation() implements InviteOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements InviteOutcome {}
}
