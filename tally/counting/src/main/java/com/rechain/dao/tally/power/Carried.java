package com.rechain.dao.tally.power;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Calculates the weight that each ballot carries: the voter's own weight plus the delegated weight
 * that reaches the voter. If the owner or an earlier delegate on the path votes, that vote takes
 * the weight back. So each part of a weight is counted once, for the first voter on its path.
 */
public final class Carried {
    private Carried() {}

    /** Returns each ballot's weight, given the set of members who have voted. */
    public static Map<UUID, BigInteger> by(
            Map<UUID, BigInteger> own, Collection<Flow> flows, Set<UUID> voted) {
        Map<UUID, BigInteger> carried = new HashMap<>();
        voted.forEach(voter -> carried.put(voter, own.getOrDefault(voter, BigInteger.ZERO)));
        for (Flow flow : flows) {
            if (voted.contains(flow.targetId()) && isLive(flow, voted)) {
                carried.merge(flow.targetId(), flow.amount(), BigInteger::add);
            }
        }
        return carried;
    }

    /**
     * Returns the weight that each delegate loses when {@code voter} votes after the members in
     * {@code before}.
     */
    public static Map<UUID, BigInteger> taken(
            Collection<Flow> flows, Set<UUID> before, UUID voter) {
        Map<UUID, BigInteger> taken = new HashMap<>();
        if (!before.contains(voter)) {
            for (Flow flow : flows) {
                if (flow.via().contains(voter) && isLive(flow, before)) {
                    taken.merge(flow.targetId(), flow.amount(), BigInteger::add);
                }
            }
        }
        return taken;
    }

    private static boolean isLive(Flow flow, Set<UUID> voted) {
        return flow.via().stream().noneMatch(voted::contains);
    }
}
