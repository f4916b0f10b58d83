package com.rechain.dao.user.spaces.token;

import com.rechain.dao.user.chain.listing.TokenHolderListing;
import com.rechain.dao.user.chain.listing.TokenHolderListings;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.voting.delegation.ranking.DelegateView;
import com.rechain.dao.user.spaces.voting.delegation.ranking.Delegates;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the delegates of an ERC-20 token space in the newest snapshot of the chain. */
@ApplicationScoped
class TokenDelegates implements Delegates, ForTokenSpaces {
    private final SpaceHolders holders;
    private final TokenHolderListings listings;
    private final AccountReads accounts;

    TokenDelegates(SpaceHolders holders, TokenHolderListings listings, AccountReads accounts) {
        this.holders = holders;
        this.listings = listings;
        this.accounts = accounts;
    }

    /** A delegation on a chain applies to every topic and proposal. */
    @Override
    public List<DelegateView> top(
            SpaceView space, @Nullable UUID proposalId, @Nullable String topic, int limit) {
        return holders.listing(space).map(listing -> topHolders(listing, limit)).orElse(List.of());
    }

    @Override
    public DelegateView find(SpaceView space, UUID accountId) {
        return holders.listing(space)
                .map(listing -> holder(listing, accountId))
                .orElseGet(() -> DelegateView.ofMember(accountId, 0, "0"));
    }

    private List<DelegateView> topHolders(TokenHolderListing listing, int limit) {
        List<TokenHolderListing.DelegateSum> top =
                listings.ranking(listing).stream().limit(limit).toList();
        if (top.isEmpty()) {
            return List.of();
        }
        Map<UUID, BigInteger> own =
                listings
                        .entries(
                                listing,
                                top.stream().map(TokenHolderListing.DelegateSum::userId).toList())
                        .stream()
                        .collect(
                                Collectors.toMap(
                                        TokenHolderListing.Entry::userId,
                                        TokenHolderListing.Entry::weight));
        return top.stream()
                .map(one -> view(one, own.getOrDefault(one.userId(), BigInteger.ZERO), null))
                .toList();
    }

    private DelegateView holder(TokenHolderListing listing, UUID accountId) {
        Optional<TokenHolderListing.Entry> entry =
                listings.entries(listing, List.of(accountId)).stream().findFirst();
        BigInteger own = entry.map(TokenHolderListing.Entry::weight).orElse(BigInteger.ZERO);
        String address = entry.map(TokenHolderListing.Entry::address).orElse(null);
        String statement = accounts.statement(accountId).orElse(null);
        return listings.delegate(listing, accountId)
                .map(delegate -> view(delegate, own, statement))
                .orElseGet(() ->
                        new DelegateView(accountId, 0, "0", address, own.toString(), statement));
    }

    private static DelegateView view(
            TokenHolderListing.DelegateSum delegate, BigInteger own, @Nullable String statement) {
        return new DelegateView(
                delegate.userId(),
                delegate.delegators(),
                delegate.received().toString(),
                delegate.address(),
                own.add(delegate.received()).toString(),
                statement);
    }
}
