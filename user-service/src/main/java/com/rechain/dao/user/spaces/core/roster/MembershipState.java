package com.rechain.dao.user.spaces.core.roster;

import org.jspecify.annotations.Nullable;

/** Whether an account is a member of a space, and if not, why not. */
public enum MembershipState {
    ACTIVE,
    /** Has left, and may join again. */
    LEFT,
    /** Was removed, and comes back only if an owner or admin agrees. */
    REMOVED,
    /** Cannot come back until the ban is lifted. */
    BANNED;

    /**
     * Combines the columns {@code state} and {@code exclusion}. Older releases read and write only
     * {@code state}.
     */
    public static MembershipState of(String state, @Nullable String exclusion) {
        return exclusion == null || state.equals(ACTIVE.name())
                ? valueOf(state)
                : valueOf(exclusion);
    }

    /**
     * The value for events and the {@code state} column: only ACTIVE or LEFT, because other
     * services only need to know who is a member.
     */
    MembershipState activeOrLeft() {
        return this == ACTIVE ? ACTIVE : LEFT;
    }

    /** This state if it keeps the account out of the space, else null. */
    @Nullable MembershipState exclusion() {
        return this == REMOVED || this == BANNED ? this : null;
    }
}
