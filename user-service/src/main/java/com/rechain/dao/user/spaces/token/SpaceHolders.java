package com.rechain.dao.user.spaces.token;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.listing.TokenHolderListing;
import com.rechain.dao.user.chain.listing.TokenHolderListings;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.governance.settings.SettingsReads;
import com.rechain.dao.user.spaces.voting.electorate.PowerReads;
import com.rechain.dao.user.spaces.voting.electorate.PowerView;
import com.rechain.dao.user.spaces.voting.electorate.VotingPower;
import com.rechain.dao.user.spaces.voting.electorate.invitee.ElectorateSizeReads;
import com.rechain.dao.user.spaces.voting.electorate.invitee.ElectorateSizeView;
import com.rechain.dao.user.spaces.voting.electorate.invitee.ElectorateSizes;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads the token holders of a space and their weights from the replica. */
@ApplicationScoped
class SpaceHolders implements VotingPower, ElectorateSizes, ForTokenSpaces {
    private final SettingsReads settings;
    private final TokenHolderListings listings;
    private final ElectorateSizeReads memberCounts;

    SpaceHolders(
            SettingsReads settings,
            TokenHolderListings listings,
            ElectorateSizeReads memberCounts) {
        this.settings = settings;
        this.listings = listings;
        this.memberCounts = memberCounts;
    }

    /** The holders under the current settings; empty until the first balance snapshot. */
    Optional<TokenHolderListing> listing(SpaceView space) {
        return Optional.ofNullable(settings.latest(space.id()).settings().token())
                .flatMap(token -> listings.newest(token.rule()));
    }

    @Override
    public ElectorateSizeView size(SpaceView space) {
        ElectorateSizeView members = memberCounts.size(space);
        TokenHolderListing.Totals listed =
                listing(space).map(listings::totals).orElse(TokenHolderListing.Totals.NONE);
        boolean weightsDiffer = !listed.least().equals(listed.most());
        return new ElectorateSizeView(
                members.members(), listed.holders(), members.invitees(), 0, weightsDiffer);
    }

    @Override
    public PowerView power(SpaceView space, PowerReads.Query query, boolean explain) {
        UUID userId = query.accountId();
        Weight weight =
                listing(space)
                        .map(listing -> new Weight(listings.weight(listing, userId)))
                        .orElse(Weight.ZERO);
        Integer decimals = space.weightDecimals() == 0 ? null : space.weightDecimals();
        return new PowerView(space.id(), userId, query.at(), weight, decimals, null, null, null);
    }

    Optional<HolderView> holder(SpaceView space, Address address) {
        return listing(space).map(listing -> view(listing, listings.holding(listing, address)));
    }

    /** The largest holders; none before the first balance snapshot. */
    List<HolderView> largest(SpaceView space) {
        return listing(space).stream()
                .flatMap(listing ->
                        listings.largest(listing).stream().map(holding -> view(listing, holding)))
                .toList();
    }

    private static HolderView view(TokenHolderListing listing, Holding holding) {
        TokenHolderListing.Entry entry = listing.entry(holding);
        return new HolderView(
                entry.address(),
                entry.userId(),
                entry.weight().toString(),
                holding.balance().toString(),
                entry.delegate(),
                BlockView.of(listing.block()));
    }
}
