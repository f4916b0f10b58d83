package com.rechain.dao.user.spaces.voting.delegation;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Occasion;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Reads delegations from the replica. */
@ApplicationScoped
public class DelegationReads {
    private final ReplicaReads reads;
    private final Clock clock;

    DelegationReads(ReplicaReads reads, Clock clock) {
        this.reads = reads;
        this.clock = clock;
    }

    /** The current delegations of a member. */
    DelegationsView givenBy(UUID spaceId, UUID delegatorId) {
        Instant now = clock.instant();
        return new DelegationsView(
                spaceId,
                delegatorId,
                DelegationSetView.of(
                        reads.read(c -> DelegationRows.givenBy(c, spaceId, delegatorId, now))));
    }

    /**
     * The weight that each delegation transfers. If a delegator has a narrower delegation, the
     * wider ones are left out.
     *
     * @param live all delegations of these delegators, because rounding depends on all of them
     */
    public static Map<LiveDelegation, BigInteger> amounts(
            List<LiveDelegation> live, Occasion occasion) {
        Set<Delegation> winning = new HashSet<>();
        occasion.inForce(live.stream().map(LiveDelegation::delegation).toList())
                .values()
                .forEach(winning::addAll);
        Map<LiveDelegation, BigInteger> amounts = new HashMap<>();
        live.stream()
                .filter(one -> winning.contains(one.delegation()))
                .collect(Collectors.groupingBy(one -> one.delegation().delegatorId()))
                .values()
                .forEach(given -> amounts.putAll(LiveDelegation.amounts(given)));
        return amounts;
    }
}
