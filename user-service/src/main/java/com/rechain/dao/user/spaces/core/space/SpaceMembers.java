package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import java.time.Instant;
import java.util.UUID;

/**
 * The membership operations that spaces need. It is an interface because the package that
 * implements it depends on this one. Reads the primary, in the current transaction.
 */
public interface SpaceMembers {
    /** Makes the founder of a new space its first owner. */
    void addFounder(SpaceView space, UUID founder, Instant now);

    Standing standing(UUID spaceId, UUID accountId);

    /** What an account may do with the space itself. */
    enum Standing {
        NOT_A_MEMBER,
        MEMBER,
        /** May change the name, the description and the visibility of the space. */
        OWNER_OR_ADMIN
    }
}
