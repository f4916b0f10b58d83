package com.rechain.dao.user.spaces.voting.delegation;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The event that a member has changed the delegations for one scope. Its key is the space, so that
 * the events of a space stay in order.
 */
record DelegationChanged(
        UUID spaceId,
        UUID delegatorId,
        ScopeView scope,
        List<PutDelegationsRequest.Share> delegates,
        Instant effectiveAt,
        @Nullable Instant expiresAt) {
    static final String TYPE = "delegation.changed.v1";
}
