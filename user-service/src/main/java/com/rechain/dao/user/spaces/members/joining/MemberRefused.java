package com.rechain.dao.user.spaces.members.joining;

import java.time.Instant;
import java.util.UUID;

/** The event that a person who has asked to join a space was refused. Its key is the space. */
record MemberRefused(UUID spaceId, UUID userId, UUID refusedBy, Instant refusedAt) {
    static final String TYPE = "member.refused.v1";
}
