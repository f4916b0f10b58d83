package com.rechain.dao.user.spaces.core.limit;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How many members a space may still add without a recount. Counting is slow in a large space, and
 * each new member would have to wait for it.
 *
 * <p>After counting, this process may give away a small share of the free places for a minute.
 * Others do the same, so the shares of all must be less than what is free. Near the limit there is
 * no share left, and the members are counted each time.
 */
final class MemberQuota {
    /** More than there are processes. */
    private static final int SHARES = 100;

    private static final Duration VALID = Duration.ofMinutes(1);

    /** Smaller spaces are counted quickly enough. */
    private static final int LARGE = 1_000;

    private final Map<UUID, Share> shares = new ConcurrentHashMap<>();

    /**
     * The free places that this process may give away.
     *
     * @param most the limit that they were computed with
     */
    private record Share(int most, int places, Instant until) {}

    /** Takes a place; returns false if the members must be counted. */
    boolean take(UUID spaceId, int most, Instant now) {
        Share left =
                shares.computeIfPresent(
                        spaceId,
                        (_, share) ->
                                share.most() == most
                                                && share.places() > 0
                                                && now.isBefore(share.until())
                                        ? new Share(most, share.places() - 1, share.until())
                                        : null);
        return left != null;
    }

    /** Notes how many members there are, before one more joins. */
    void counted(UUID spaceId, int most, int members, Instant now) {
        int places = (most - members) / SHARES;
        if (members >= LARGE && places > 0) {
            shares.put(spaceId, new Share(most, places, now.plus(VALID)));
        }
    }
}
