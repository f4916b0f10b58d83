package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A space's data about the person that an invitation names. An account and its confirmed email
 * address are the same person, and have equal records.
 *
 * @param accountId null for an address that no account has confirmed
 * @param mailbox null for an account without a confirmed address
 * @param state null if the person never was a member and is not banned
 * @param changedAt when the membership was last changed
 * @param declinedAt when the person last declined an invitation to the space
 */
public record InvitedPerson(
        @Nullable UUID accountId,
        @Nullable String mailbox,
        @Nullable MembershipState state,
        @Nullable Instant changedAt,
        @Nullable Instant declinedAt) {

    /** A person who is known only from the invitation. */
    static InvitedPerson unknown(Invitee invitee) {
        return new InvitedPerson(
                invitee instanceof Invitee.Account(UUID id) ? id : null,
                invitee instanceof Invitee.Address address ? address.mailbox() : null,
                null,
                null,
                null);
    }
}
