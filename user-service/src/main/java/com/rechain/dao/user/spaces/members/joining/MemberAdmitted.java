package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.time.Instant;
import java.util.UUID;

/** The event that a person who has asked to join a space was admitted. Its key is the space. */
record MemberAdmitted(
        UUID spaceId, UUID userId, SpaceRole role, UUID admittedBy, Instant admittedAt) {
    static final String TYPE = "member.admitted.v1";
}
