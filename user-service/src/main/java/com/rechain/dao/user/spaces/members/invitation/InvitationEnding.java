package com.rechain.dao.user.spaces.members.invitation;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How to close an invitation that was neither answered nor revoked.
 *
 * @param answeredBy the invited account, if the state is ACCEPTED or DECLINED
 */
public record InvitationEnding(
        InvitationState state, InvitationEndReason reason, @Nullable UUID answeredBy) {
    public static InvitationEnding revoked(InvitationEndReason reason) {
        return new InvitationEnding(InvitationState.REVOKED, reason, null);
    }
}
