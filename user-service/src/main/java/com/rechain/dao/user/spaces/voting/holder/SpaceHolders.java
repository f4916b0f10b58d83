package com.rechain.dao.user.spaces.voting.holder;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.listing.Listing;
import com.rechain.dao.user.chain.listing.Listings;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.governance.settings.SettingsReads;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Finds the holders of a token space under its present settings, on the replica. */
@ApplicationScoped
public class SpaceHolders {
    private final SettingsReads settings;
    private final Listings listings;

    SpaceHolders(SettingsReads settings, Listings listings) {
        this.settings = settings;
        this.listings = listings;
    }

    /** The newest listing; empty before the first reading. */
    public Optional<Listing> listing(SpaceView space) {
        return Optional.ofNullable(settings.latest(space.id()).settings().token())
                .flatMap(token -> listings.newest(token.rule()));
    }

    public Listing.Totals totals(SpaceView space) {
        return listing(space).map(listings::totals).orElse(Listing.Totals.NONE);
    }

    public BigInteger weight(SpaceView space, UUID accountId) {
        return listing(space)
                .map(listing -> listings.weight(listing, accountId))
                .orElse(BigInteger.ZERO);
    }

    Optional<HolderView> holder(SpaceView space, Address address) {
        return listing(space).map(listing -> view(listing, listings.holding(listing, address)));
    }

    /** The largest holders; none before the first reading. */
    List<HolderView> largest(SpaceView space) {
        return listing(space).stream()
                .flatMap(listing ->
                        listings.largest(listing).stream().map(holding -> view(listing, holding)))
                .toList();
    }

    private static HolderView view(Listing listing, Holding holding) {
        Listing.Entry entry = listing.entry(holding);
        return new HolderView(
                entry.address(),
                entry.userId(),
                entry.weight().toString(),
                holding.balance().toString(),
                entry.delegate(),
                BlockView.of(listing.block()));
    }
}
