package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.time.Instant;

/** The sender of an invitation, with their current standing in the space. */
sealed interface InvitationSender {
    /** A decision of the space. It can give every role. */
    record Proposal() implements InvitationSender {}

    record Member(SpaceRole role, Instant joinedAt) implements InvitationSender {}

    /** An account that is not a member, or is suspended or closed. */
    record Gone() implements InvitationSender {}
}
