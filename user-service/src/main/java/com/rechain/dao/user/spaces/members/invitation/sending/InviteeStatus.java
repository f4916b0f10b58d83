package com.rechain.dao.user.spaces.members.invitation.sending;

import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import org.jspecify.annotations.Nullable;

/** How a person on an invitation list relates to the space. Reveals no account or email. */
public enum InviteeStatus {
    /** Has no invitation, or one that has expired or was revoked. */
    NEW,
    /** Has a pending invitation with another role or weight, which the new one replaces. */
    OTHER_OFFER,
    /** Has a pending invitation with the same role and weight. */
    SAME_OFFER,
    MEMBER,
    /** A member with another email address has accepted an invitation to this one. */
    JOINED_UNDER_OTHER_ADDRESS,
    DECLINED,
    LEFT,
    REMOVED,
    BANNED,
    /** An earlier entry names the same person. */
    REPEATED;

    /** Whether a list sends this person an invitation. */
    public boolean isSent() {
        return this == NEW || this == OTHER_OFFER;
    }

    /**
     * The status of a person's first entry in a list.
     *
     * @param answerer the account that last answered an invitation to the person's email address
     * @param pending the person's invitation that can still be accepted
     */
    static InviteeStatus of(
            InvitedPerson person,
            @Nullable InvitedPerson answerer,
            @Nullable Invitation pending,
            InvitationOffer offer) {
        InviteeStatus own = history(person);
        InviteeStatus other = answerer == null ? NEW : history(answerer);
        if (own == MEMBER || own == BANNED) {
            return own;
        }
        if (other == MEMBER) {
            return JOINED_UNDER_OTHER_ADDRESS;
        }
        if (own != NEW || other != NEW) {
            return own == NEW ? other : own;
        }
        if (pending == null) {
            return NEW;
        }
        return pending.offersTheSameAs(offer) ? SAME_OFFER : OTHER_OFFER;
    }

    private static InviteeStatus history(InvitedPerson person) {
        MembershipState state = person.state();
        if (state == null) {
            return person.declinedAt() == null ? NEW : DECLINED;
        }
        return switch (state) {
            case ACTIVE -> MEMBER;
            case LEFT -> LEFT;
            case REMOVED -> REMOVED;
            case BANNED -> BANNED;
        };
    }
}
