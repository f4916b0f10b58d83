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
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.HoldingRows;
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
 * Queries token holders' voting weights and delegates. A {@link TokenHolderListing} is a snapshot
 * of balances plus the rule for weights; "listed" holders have weight. Sums scan many rows and
 * never change, so each instance caches them.
 */
@ApplicationScoped
public class TokenHolderListings {
    public static final int MAX_DELEGATES = 200;
    private static final int MAX_LARGEST = 20;

    // Keeps each statement far below the connection timeout.
    private static final int ROWS_PER_STATEMENT = 100_000;

    private final Cache<TokenHolderListing, TokenHolderListing.Totals> totals =
            Caffeine.newBuilder().maximumSize(1_000).build();
    private final Cache<TokenHolderListing, List<TokenHolderListing.DelegateSum>> rankings =
            Caffeine.newBuilder().maximumSize(200).build();
    private final Cache<UUID, List<Holding>> largest =
            Caffeine.newBuilder().maximumSize(200).build();
    private final Primary primary;
    private final ReplicaReads reads;

    TokenHolderListings(Primary primary, ReplicaReads reads) {
        this.primary = primary;
        this.reads = reads;
    }

    /** The newest listing for display, from a replica; empty before the first reading. */
    public Optional<TokenHolderListing> newest(TokenRule rule) {
        return reads.read(c -> newest(c, rule));
    }

    /** The newest listing for decisions, from the primary. */
    public Optional<TokenHolderListing> newestFromPrimary(TokenRule rule) {
        return primary.call(c -> newest(c, rule));
    }

    /** Filters the accounts to listed holders. */
    public List<TokenHolderListing.Entry> entries(
            TokenHolderListing listing, List<UUID> accountIds) {
        return listing.entries(
                read(listing, c -> HoldingRows.find(c, listing.readingId(), accountIds)));
    }

    /** The holding of an address, listed or not. */
    public Holding holding(TokenHolderListing listing, Address address) {
        List<UUID> id = List.of(WalletId.of(listing.rule().chainId(), address));
        return read(listing, c -> HoldingRows.find(c, listing.readingId(), id)).stream()
                .findFirst()
                .orElseGet(() -> new Holding(address, BigInteger.ZERO, null));
    }

    /** An account's own weight, without delegations; 0 if it is not listed. */
    public BigInteger weight(TokenHolderListing listing, UUID accountId) {
        return entries(listing, List.of(accountId)).stream()
                .map(TokenHolderListing.Entry::weight)
                .findFirst()
                .orElse(BigInteger.ZERO);
    }

    public TokenHolderListing.Totals totals(TokenHolderListing listing) {
        return totals.get(
                listing,
                _ ->
                        ranges(listing)
                                .map(range ->
                                        read(
                                                listing,
                                                c -> TokenWeightSums.totals(c, listing, range)))
                                .reduce(
                                        TokenHolderListing.Totals.NONE,
                                        TokenHolderListing.Totals::plus));
    }

    /** The largest holdings, listed or not, in descending order. */
    public List<Holding> largest(TokenHolderListing listing) {
        return largest.get(
                listing.readingId(),
                _ ->
                        ranges(listing)
                                .flatMap(range -> largest(listing, range).stream())
                                .sorted(Comparator.comparing(Holding::balance).reversed())
                                .limit(MAX_LARGEST)
                                .toList());
    }

    private List<Holding> largest(TokenHolderListing listing, TokenWeightSums.Range range) {
        return read(
                listing,
                c ->
                        HoldingRows.largest(
                                c, listing.readingId(), range.first(), range.last(), MAX_LARGEST));
    }

    /** Whether the rule lists more holders than a vote can have. */
    public boolean hasTooManyHolders(TokenHolderListing listing) {
        return listing.holders() > TokenRule.MOST_HOLDERS
                && totals(listing).holders() > TokenRule.MOST_HOLDERS;
    }

    /** The delegates who receive the most weight, in descending order. */
    public List<TokenHolderListing.DelegateSum> ranking(TokenHolderListing listing) {
        return rankings.get(
                listing,
                _ ->
                        ranges(listing)
                                .flatMap(range ->
                                        read(
                                                listing,
                                                c ->
                                                        TokenWeightSums.delegates(
                                                                c, listing, range, MAX_DELEGATES))
                                                .stream())
                                .sorted(
                                        Comparator.comparing(
                                                        TokenHolderListing.DelegateSum::received)
                                                .reversed())
                                .limit(MAX_DELEGATES)
                                .toList());
    }

    /** The weight that is delegated to an account; empty if there is none. */
    public Optional<TokenHolderListing.DelegateSum> delegate(
            TokenHolderListing listing, UUID accountId) {
        TokenWeightSums.Range one = new TokenWeightSums.Range(accountId, accountId);
        return ranking(listing).stream()
                .filter(delegate -> delegate.userId().equals(accountId))
                .findFirst()
                .or(() ->
                        read(listing, c -> TokenWeightSums.delegates(c, listing, one, 1)).stream()
                                .findFirst());
    }

    private static Stream<TokenWeightSums.Range> ranges(TokenHolderListing listing) {
        return TokenWeightSums.Range.split(
                Math.toIntExact(1 + listing.holders() / ROWS_PER_STATEMENT))
                .stream();
    }

    private static Optional<TokenHolderListing> newest(Connection connection, TokenRule rule)
            throws SQLException {
        Token token = TokenRows.find(connection, rule).orElse(null);
        return token == null
                ? Optional.empty()
                : ReadingRows.newest(connection, token.id())
                        .map(reading -> TokenHolderListing.of(reading, rule));
    }

    /** Reads the replica if it has the whole reading, else the primary. */
    private <T> T read(TokenHolderListing listing, SqlFunction<Connection, T> query) {
        SqlFunction<Connection, Optional<T>> ifComplete =
                c ->
                        ReadingRows.find(c, listing.readingId())
                                        .filter(BalanceReading::isComplete)
                                        .isPresent()
                                ? Optional.of(query.apply(c))
                                : Optional.empty();
        return reads.read(0, ifComplete).value().orElseGet(() -> primary.call(query));
    }
}
