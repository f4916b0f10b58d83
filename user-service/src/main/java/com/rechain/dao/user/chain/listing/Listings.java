package com.rechain.dao.user.chain.listing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.reading.HoldingRows;
import com.rechain.dao.user.chain.reading.Reading;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Queries token holders' voting weights and delegates. A {@link Listing} is a snapshot of balances
 * plus the rule for weights; "listed" holders have weight. Sums scan many rows and never change, so
 * each instance caches them.
 */
@ApplicationScoped
public class Listings {
    public static final int MAX_DELEGATES = 200;
    private static final int MAX_LARGEST = 20;

    // Keeps each statement far below the connection timeout.
    private static final int ROWS_PER_STATEMENT = 100_000;

    private final Cache<Listing, Listing.Totals> totals =
            Caffeine.newBuilder().maximumSize(1_000).build();
    private final Cache<Listing, List<Listing.DelegateSum>> rankings =
            Caffeine.newBuilder().maximumSize(200).build();
    private final Cache<UUID, List<Holding>> largest =
            Caffeine.newBuilder().maximumSize(200).build();
    private final Primary primary;
    private final ReplicaReads reads;

    Listings(Primary primary, ReplicaReads reads) {
        this.primary = primary;
        this.reads = reads;
    }

    /** The newest listing for display, from a replica; empty before the first reading. */
    public Optional<Listing> newest(TokenRule rule) {
        return reads.read(c -> newest(c, rule));
    }

    /** The newest listing for decisions, from the primary. */
    public Optional<Listing> newestFromPrimary(TokenRule rule) {
        return primary.call(c -> newest(c, rule));
    }

    /** Filters the accounts to listed holders. */
    public List<Listing.Entry> entries(Listing listing, List<UUID> accountIds) {
        return listing.entries(
                read(listing, c -> HoldingRows.find(c, listing.readingId(), accountIds)));
    }

    /** The holding of an address, listed or not. */
    public Holding holding(Listing listing, Address address) {
        List<UUID> id = List.of(WalletId.of(listing.rule().chainId(), address));
        return read(listing, c -> HoldingRows.find(c, listing.readingId(), id)).stream()
                .findFirst()
                .orElseGet(() -> new Holding(address, BigInteger.ZERO, null));
    }

    /** An account's own weight, without delegations; 0 if it is not listed. */
    public BigInteger weight(Listing listing, UUID accountId) {
        return entries(listing, List.of(accountId)).stream()
                .map(Listing.Entry::weight)
                .findFirst()
                .orElse(BigInteger.ZERO);
    }

    public Listing.Totals totals(Listing listing) {
        return totals.get(
                listing,
                _ ->
                        ranges(listing)
                                .map(range ->
                                        read(listing, c -> ListingSums.totals(c, listing, range)))
                                .reduce(Listing.Totals.NONE, Listing.Totals::plus));
    }

    /** The largest holdings, listed or not, in descending order. */
    public List<Holding> largest(Listing listing) {
        return largest.get(
                listing.readingId(),
                _ ->
                        ranges(listing)
                                .flatMap(range -> largest(listing, range).stream())
                                .sorted(Comparator.comparing(Holding::balance).reversed())
                                .limit(MAX_LARGEST)
                                .toList());
    }

    private List<Holding> largest(Listing listing, ListingSums.Range range) {
        return read(
                listing,
                c ->
                        HoldingRows.largest(
                                c, listing.readingId(), range.first(), range.last(), MAX_LARGEST));
    }

    /** Whether the rule lists more holders than a vote can have. */
    public boolean hasTooManyHolders(Listing listing) {
        return listing.holders() > TokenRule.MOST_HOLDERS
                && totals(listing).holders() > TokenRule.MOST_HOLDERS;
    }

    /** The delegates who receive the most weight, in descending order. */
    public List<Listing.DelegateSum> ranking(Listing listing) {
        return rankings.get(
                listing,
                _ ->
                        ranges(listing)
                                .flatMap(range ->
                                        read(
                                                listing,
                                                c ->
                                                        ListingSums.delegates(
                                                                c, listing, range, MAX_DELEGATES))
                                                .stream())
                                .sorted(
                                        Comparator.comparing(Listing.DelegateSum::received)
                                                .reversed())
                                .limit(MAX_DELEGATES)
                                .toList());
    }

    /** The weight that is delegated to an account; empty if there is none. */
    public Optional<Listing.DelegateSum> delegate(Listing listing, UUID accountId) {
        ListingSums.Range one = new ListingSums.Range(accountId, accountId);
        return ranking(listing).stream()
                .filter(delegate -> delegate.userId().equals(accountId))
                .findFirst()
                .or(() ->
                        read(listing, c -> ListingSums.delegates(c, listing, one, 1)).stream()
                                .findFirst());
    }

    private static Stream<ListingSums.Range> ranges(Listing listing) {
        return ListingSums.Range.split(Math.toIntExact(1 + listing.holders() / ROWS_PER_STATEMENT))
                .stream();
    }

    private static Optional<Listing> newest(Connection connection, TokenRule rule)
            throws SQLException {
        Token token = TokenRows.find(connection, rule).orElse(null);
        return token == null
                ? Optional.empty()
                : ReadingRows.newest(connection, token.id())
                        .map(reading -> Listing.of(reading, rule));
    }

    /** Reads the replica if it has the whole reading, else the primary. */
    private <T> T read(Listing listing, SqlFunction<Connection, T> query) {
        SqlFunction<Connection, Optional<T>> ifComplete =
                c ->
                        ReadingRows.find(c, listing.readingId())
                                        .filter(Reading::isComplete)
                                        .isPresent()
                                ? Optional.of(query.apply(c))
                                : Optional.empty();
        return reads.read(0, ifComplete).value().orElseGet(() -> primary.call(query));
    }
}
