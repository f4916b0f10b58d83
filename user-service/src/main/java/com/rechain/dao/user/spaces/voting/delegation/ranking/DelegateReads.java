package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.voting.delegation.DelegationReads;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRows;
import com.rechain.dao.user.spaces.voting.delegation.LiveDelegation;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds the delegates of a member space in the delegations of its members. */
@ApplicationScoped
class DelegateReads implements Delegates {
    private static final Occasion WHOLE_SPACE = new Occasion(null, List.of());

    private final DelegateRankingCache rankings;
    private final ReplicaReads reads;
    private final Clock clock;

    DelegateReads(DelegateRankingCache rankings, ReplicaReads reads, Clock clock) {
        this.rankings = rankings;
        this.reads = reads;
        this.clock = clock;
    }

    @Override
    public List<DelegateView> top(
            SpaceView space, @Nullable UUID proposalId, @Nullable String topic, int limit) {
        return rankings.top(space.id(), proposalId, topic, limit);
    }

    @Override
    public DelegateView find(SpaceView space, UUID accountId) {
        List<LiveDelegation> all =
                reads.read(c ->
                        DelegationRows.byDelegatorsOf(
                                c, space.id(), accountId, WHOLE_SPACE, clock.instant()));
        List<BigInteger> amounts =
                DelegationReads.amounts(all, WHOLE_SPACE).entrySet().stream()
                        .filter(part -> part.getKey().delegation().delegateId().equals(accountId))
                        .map(Map.Entry::getValue)
                        .toList();
        return DelegateView.ofMember(
                accountId,
                amounts.size(),
                amounts.stream().reduce(BigInteger.ZERO, BigInteger::add).toString());
    }
}
