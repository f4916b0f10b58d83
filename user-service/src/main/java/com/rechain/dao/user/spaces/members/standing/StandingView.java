package com.rechain.dao.user.spaces.members.standing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An account's current relationship to a space.
 *
 * @param role null unless it is a member
 * @param seesSpace whether it is a member, or the space is not private
 * @param requesting whether it has a pending request to join
 * @param invited whether it has an open invitation addressed to the account itself
 */
public record StandingView(
        UUID spaceId,
        UUID accountId,
        @Nullable SpaceRole role,
        boolean banned,
        boolean seesSpace,
        boolean requesting,
        boolean invited) {}
