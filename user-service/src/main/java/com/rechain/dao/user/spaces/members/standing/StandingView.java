package com.rechain.dao.user.spaces.members.standing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an account is to a space at this moment.
 *
 * @param role null unless it is a member
 * @param seesSpace whether it is a member, or the space is not private
 * @param requesting whether its request to join waits for a decision
 * @param invited whether it has an invitation, made out to the account, that it can accept
 */
public record StandingView(
        UUID spaceId,
        UUID accountId,
        @Nullable SpaceRole role,
        boolean banned,
        boolean seesSpace,
        boolean requesting,
        boolean invited) {}
