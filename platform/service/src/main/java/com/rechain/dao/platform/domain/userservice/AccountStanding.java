package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.domain.space.SpaceRole;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The current relation of an account to a space: its role, a ban, a request to join, an invitation.
 *
 * @param role null unless the account is a member
 * @param seesSpace whether it is a member, or the space is not private
 * @param requesting whether its request to join waits for a decision
 * @param invited whether it has a personal invitation that it can accept
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AccountStanding(
        UUID spaceId,
        UUID accountId,
        @Nullable String role,
        boolean banned,
        boolean seesSpace,
        boolean requesting,
        boolean invited) {
    public boolean isMember() {
        return role != null;
    }

    public boolean isAdmin() {
        return SpaceRole.named(role).filter(SpaceRole::isOwnerOrAdmin).isPresent();
    }

    public boolean isModerator() {
        return SpaceRole.named(role).filter(SpaceRole::moderates).isPresent();
    }
}
