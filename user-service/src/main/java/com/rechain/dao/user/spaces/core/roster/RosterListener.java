package com.rechain.dao.user.spaces.core.roster;

import java.util.UUID;

/** Ends what depends on the role or the state of a member. */
public interface RosterListener {
    /**
     * Runs after each change of a role or state, in its transaction. It also runs before the
     * change, so that the change revives nothing that an earlier version has left behind.
     */
    void review(UUID spaceId, UUID accountId);
}
