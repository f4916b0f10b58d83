package com.rechain.dao.user.spaces.voting.delegation.export;

import com.rechain.dao.user.spaces.voting.delegation.LiveDelegation;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A page of the delegations that are live at an instant, ordered by delegator.
 *
 * @param next the {@code after} of the next page; null on the last one. A page before the last can
 *     be empty. All delegations of one delegator are on the same page.
 */
record DelegationExportView(Instant at, List<Edge> delegations, @Nullable UUID next) {
    /** One delegation, with its scope as text. */
    record Edge(UUID delegatorId, UUID delegateId, String scope, int basisPoints) {
        static Edge of(LiveDelegation live) {
            return new Edge(
                    live.delegation().delegatorId(),
                    live.delegation().delegateId(),
                    live.delegation().scope().text(),
                    live.delegation().basisPoints());
        }
    }
}
