package com.rechain.dao.user.spaces.core.roster;

import java.util.UUID;

/** Called when a member's role or state changes, to end whatever depended on it. */
public interface RosterListener {
    /**
     * Runs after each change of a role or state, in its transaction. It also runs before the
     * change, so that the change cannot reactivate stale data left by an older release.
     */
    void review(UUID spaceId, UUID accountId);
}
