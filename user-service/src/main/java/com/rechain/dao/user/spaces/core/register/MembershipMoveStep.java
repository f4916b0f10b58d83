package com.rechain.dao.user.spaces.core.register;

import java.time.Instant;
import java.util.UUID;

/** Updates the references to a member when the membership moves to another account. */
public interface MembershipMoveStep {

    /** Runs under the lock on the space's members, while {@code from} is still the member. */
    void moveReferences(UUID spaceId, UUID from, UUID to, Instant now);
}
