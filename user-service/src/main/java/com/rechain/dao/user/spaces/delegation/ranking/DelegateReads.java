package com.rechain.dao.user.spaces.delegation.ranking;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.chain.listing.Listing;
import com.rechain.dao.user.chain.listing.Listings;
import com.rechain.dao.user.spaces.delegation.DelegationReads;
import com.rechain.dao.user.spaces.delegation.DelegationRows;
import com.rechain.dao.user.spaces.delegation.LiveDelegation;
import com.rechain.dao.user.spaces.holder.SpaceHolders;
import com.rechain.dao.user.spaces.space.lookup.SpaceView;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds delegates in the delegations of members, or in a token space in the newest reading. */
@ApplicationScoped
class DelegateReads {
    private static final Occasion WHOLE_SPACE = new Occasion(null, List.of());

    private final DelegateRankingCache rankings;
    private final SpaceHolders holders;
    private final Listings listings;
    private final ReplicaReads reads;
    private final Clock clock;

    DelegateReads(
            DelegateRankingCache rankings,
            SpaceHolders holders,
            Listings listings,
            ReplicaReads reads,
            Clock clock) {
        this.rankings = rankings;
        this.holders = holders;
        this.listings = listings;
        this.reads = reads;
        this.clock = clock;
    }

    /** Delegations on a chain hold for every topic and proposal. */
    List<DelegateView> top(
            SpaceView space, @Nullable UUID proposalId, @Nullable String topic, int limit) {
        return space.token() == null
                ? rankings.top(space.id(), proposalId, topic, limit)
                : holders.listing(space).map(listings::ranking).orElse(List.of()).stream()
                        .limit(limit)
                        .map(DelegateReads::view)
                        .toList();
    }

    DelegateView one(SpaceView space, UUID accountId) {
        return space.token() == null
                ? member(space.id(), accountId)
                : holders.listing(space)
                        .flatMap(listing -> holder(listing, accountId))
                        .orElseGet(() -> new DelegateView(accountId, 0, "0", null));
    }

    private Optional<DelegateView> holder(Listing listing, UUID accountId) {
        return listings.delegate(listing, accountId)
                .map(DelegateReads::view)
                .or(() ->
                        listings.entries(listing, List.of(accountId)).stream()
                                .findFirst()
                                .map(entry ->
                                        new DelegateView(accountId, 0, "0", entry.address())));
    }

    private DelegateView member(UUID spaceId, UUID accountId) {
        List<LiveDelegation> all =
                reads.read(c ->
                        DelegationRows.byDelegatorsOf(
                                c, spaceId, accountId, WHOLE_SPACE, clock.instant()));
        List<BigInteger> amounts =
                DelegationReads.amounts(all, WHOLE_SPACE).entrySet().stream()
                        .filter(part -> part.getKey().delegation().delegateId().equals(accountId))
                        .map(Map.Entry::getValue)
                        .toList();
        return new DelegateView(
                accountId,
                amounts.size(),
                amounts.stream().reduce(BigInteger.ZERO, BigInteger::add).toString(),
                null);
    }

    private static DelegateView view(Listing.DelegateSum delegate) {
        return new DelegateView(
                delegate.userId(),
                delegate.delegators(),
                delegate.received().toString(),
                delegate.address());
    }
}
