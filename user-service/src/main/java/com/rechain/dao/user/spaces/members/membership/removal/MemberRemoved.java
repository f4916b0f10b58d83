package com.rechain.dao.user.spaces.members.membership.removal;

import java.time.Instant;
import java.util.UUID;

/** The event that a person was removed or banned from a space. Its key is the space. */
record MemberRemoved(
        UUID spaceId,
        UUID userId,
        boolean banned,
        String reason,
        UUID removedBy,
        Instant removedAt) {
    static final String TYPE = "member.removed.v1";
}
