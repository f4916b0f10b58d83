package com.rechain.dao.user.spaces.core.limit;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets this process add members to a large space without counting them each time, which is slow.
 *
 * <p>After a count, the process reserves a small share of the free slots for one minute. Other
 * processes do the same, so all shares together must stay below the number of free slots. Near the
 * limit the share is zero, and every join counts the members.
 */
final class MemberQuota {
    /** A share is 1/SHARES of the free slots. Must exceed the number of processes. */
    private static final int SHARES = 100;

    private static final Duration SHARE_LIFETIME = Duration.ofMinutes(1);

    /** Smaller spaces are counted quickly enough. */
    private static final int MIN_MEMBERS_FOR_SHARE = 1_000;

    private final Map<UUID, Share> shares = new ConcurrentHashMap<>();

    /** The free member slots that this process may use without counting, for one member limit. */
    private record Share(int most, int freeSlots, Instant until) {}

    /** Uses one reserved slot; returns false if the members must be counted. */
    boolean tryTakeSlot(UUID spaceId, int maxMembers, Instant now) {
        Share left =
                shares.computeIfPresent(
                        spaceId,
                        (_, share) ->
                                share.most() == maxMembers
                                                && share.freeSlots() > 0
                                                && now.isBefore(share.until())
                                        ? new Share(
                                                maxMembers, share.freeSlots() - 1, share.until())
                                        : null);
        return left != null;
    }

    /** Reserves a new share from a count taken just before one more member joins. */
    void reserveShare(UUID spaceId, int maxMembers, int members, Instant now) {
        int places = (maxMembers - members) / SHARES;
        if (members >= MIN_MEMBERS_FOR_SHARE && places > 0) {
            shares.put(spaceId, new Share(maxMembers, places, now.plus(SHARE_LIFETIME)));
        }
    }
}
