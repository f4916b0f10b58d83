package com.rechain.dao.user.spaces.core.roster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The event that a member's role, weight or state has changed. Its key is the space, so that the
 * events of a space stay in order.
 *
 * @param joined whether this change made the account a member, other than by founding the space
 * @param before the previous values; null for joins, departures and changes of decimals
 */
public record MembershipChanged(
        UUID spaceId,
        UUID userId,
        SpaceRole role,
        MembershipState state,
        Weight weight,
        Instant effectiveAt,
        boolean joined,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Before before) {
    public static final String TYPE = "membership.changed.v1";

    /**
     * The member's role and weight before the change.
     *
     * @param changedBy null if a proposal made the change
     */
    public record Before(
            SpaceRole role,
            Weight weight,
            int weightDecimals,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID changedBy) {}
}
