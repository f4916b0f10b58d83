package com.rechain.dao.user.spaces.voting.delegation.ranking;

import java.time.Instant;
import java.util.List;

/**
 * The delegates of a space who receive the most weight, in descending order.
 *
 * @param validUntil when the first of the delegations in it expires
 */
record DelegateRanking(List<DelegateView> delegates, Instant validUntil) {
    DelegateRanking {
        delegates = List.copyOf(delegates);
    }

    List<DelegateView> first(int limit) {
        return delegates.subList(0, Math.min(limit, delegates.size()));
    }
}
