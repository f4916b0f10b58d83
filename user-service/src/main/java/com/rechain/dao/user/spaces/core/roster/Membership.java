package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.time.Instant;
import java.util.UUID;

/** A current or former member of a space. */
public record Membership(
        UUID spaceId, UUID accountId, SpaceRole role, MembershipState state, Instant joinedAt) {
    public static Membership active(
            UUID spaceId, UUID accountId, SpaceRole role, Instant joinedAt) {
        return new Membership(spaceId, accountId, role, MembershipState.ACTIVE, joinedAt);
    }

    public boolean isActive() {
        return state == MembershipState.ACTIVE;
    }

    public boolean isOwner() {
        return isActive() && role == SpaceRole.OWNER;
    }

    public Membership withRole(SpaceRole newRole) {
        return new Membership(spaceId, accountId, newRole, state, joinedAt);
    }

    public boolean isBanned() {
        return state == MembershipState.BANNED;
    }

    public Membership left() {
        return ended(MembershipState.LEFT);
    }

    /** Returns a copy that has ended with state {@code next}. */
    public Membership ended(MembershipState next) {
        return new Membership(spaceId, accountId, role, next, joinedAt);
    }
}
