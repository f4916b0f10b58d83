package com.rechain.dao.user.spaces.members.joining;

import java.time.Instant;
import java.util.UUID;

/** The event that a person asks to join a space. Its key is the space. */
record MemberRequested(UUID spaceId, UUID userId, String message, Instant requestedAt) {
    static final String TYPE = "member.requested.v1";
}
