package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.chain.listing.Listing;
import com.rechain.dao.user.chain.listing.Listings;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.voting.delegation.DelegationReads;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRows;
import com.rechain.dao.user.spaces.voting.delegation.LiveDelegation;
import com.rechain.dao.user.spaces.voting.holder.SpaceHolders;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds delegates in the delegations of members, or in a token space in the newest reading. */
@ApplicationScoped
class DelegateReads {
    private static final Occasion WHOLE_SPACE = new Occasion(null, List.of());

    private final DelegateRankingCache rankings;
    private final SpaceHolders holders;
    private final Listings listings;
    private final ReplicaReads reads;
    private final AccountReads accounts;
    private final Clock clock;

    DelegateReads(
            DelegateRankingCache rankings,
            SpaceHolders holders,
            Listings listings,
            ReplicaReads reads,
            AccountReads accounts,
            Clock clock) {
        this.rankings = rankings;
        this.holders = holders;
        this.listings = listings;
        this.reads = reads;
        this.accounts = accounts;
        this.clock = clock;
    }

    /** Delegations on a chain hold for every topic and proposal. */
    List<DelegateView> top(
            SpaceView space, @Nullable UUID proposalId, @Nullable String topic, int limit) {
        return space.token() == null
                ? rankings.top(space.id(), proposalId, topic, limit)
                : holders.listing(space)
                        .map(listing -> topHolders(listing, limit))
                        .orElse(List.of());
    }

    DelegateView one(SpaceView space, UUID accountId) {
        return space.token() == null
                ? member(space.id(), accountId)
                : holders.listing(space)
                        .map(listing -> holder(listing, accountId))
                        .orElseGet(() -> DelegateView.ofMember(accountId, 0, "0"));
    }

    private List<DelegateView> topHolders(Listing listing, int limit) {
        List<Listing.DelegateSum> top = listings.ranking(listing).stream().limit(limit).toList();
        if (top.isEmpty()) {
            return List.of();
        }
        Map<UUID, BigInteger> own =
                listings
                        .entries(listing, top.stream().map(Listing.DelegateSum::userId).toList())
                        .stream()
                        .collect(Collectors.toMap(Listing.Entry::userId, Listing.Entry::weight));
        return top.stream()
                .map(one -> view(one, own.getOrDefault(one.userId(), BigInteger.ZERO), null))
                .toList();
    }

    private DelegateView holder(Listing listing, UUID accountId) {
        Optional<Listing.Entry> entry =
                listings.entries(listing, List.of(accountId)).stream().findFirst();
        BigInteger own = entry.map(Listing.Entry::weight).orElse(BigInteger.ZERO);
        String address = entry.map(Listing.Entry::address).orElse(null);
        String statement = accounts.statement(accountId).orElse(null);
        return listings.delegate(listing, accountId)
                .map(delegate -> view(delegate, own, statement))
                .orElseGet(() ->
                        new DelegateView(accountId, 0, "0", address, own.toString(), statement));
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
        return DelegateView.ofMember(
                accountId,
                amounts.size(),
                amounts.stream().reduce(BigInteger.ZERO, BigInteger::add).toString());
    }

    private static DelegateView view(
            Listing.DelegateSum delegate, BigInteger own, @Nullable String statement) {
        return new DelegateView(
                delegate.userId(),
                delegate.delegators(),
                delegate.received().toString(),
                delegate.address(),
                own.add(delegate.received()).toString(),
                statement);
    }
}
