package com.rechain.dao.user.chain.listing;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.rules.TokenRule;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sums the voting weights of token holders in SQL, with the arithmetic of {@link TokenRule}.
 * "Listed" holders are those with weight. Electorates are computed with the rule itself.
 */
final class TokenWeightSums {
    private static final String TOTALS =
            "SELECT COUNT(*), SUM(balance - MOD(balance, ?)), MIN(balance), MAX(balance) FROM token_holding FORCE INDEX (PRIMARY)";
    private static final String DELEGATES =
            """
            SELECT delegate_id, MIN(delegate), COUNT(*), SUM(balance - MOD(balance, ?)) AS received
            FROM token_holding FORCE INDEX (ix_token_holding_delegate_id)\
            """;

    // Larger than any stored balance, but still fits in a DECIMAL column.
    private static final BigInteger CEILING = BigInteger.TEN.pow(61);

    private TokenWeightSums() {}

    /** An inclusive range of holder or delegate ids. */
    record Range(UUID first, UUID last) {

        /** Splits the id space evenly. Ids are hashes, so the row counts are about equal. */
        static List<Range> split(int parts) {
            long size = Long.divideUnsigned(-1, parts);
            return IntStream.range(0, parts)
                    .mapToObj(i ->
                            new Range(
                                    new UUID(i * size, 0),
                                    new UUID(i == parts - 1 ? -1 : (i + 1) * size - 1, -1)))
                    .toList();
        }
    }

    static TokenHolderListing.Totals totals(
            Connection connection, TokenHolderListing listing, Range holders) throws SQLException {
        TokenRule rule = listing.rule();
        return whereListed(TOTALS, listing)
                .where("holder_id >= ? AND holder_id <= ?", holders.first(), holders.last())
                .first(
                        connection,
                        row ->
                                row.getLong(1) == 0
                                        ? TokenHolderListing.Totals.NONE
                                        : new TokenHolderListing.Totals(
                                                row.getLong(1),
                                                rule.weightOf(Columns.number(row, 2)),
                                                rule.weightOf(Columns.number(row, 3)),
                                                rule.weightOf(Columns.number(row, 4))))
                .orElseThrow();
    }

    /** The delegates in a range who receive the most weight. */
    static List<TokenHolderListing.DelegateSum> delegates(
            Connection connection, TokenHolderListing listing, Range delegates, int limit)
            throws SQLException {
        if (listing.rule().delegation() == TokenRule.Delegation.NONE) {
            return List.of();
        }
        return whereListed(DELEGATES, listing)
                .where("delegate_id >= ? AND delegate_id <= ?", delegates.first(), delegates.last())
                .where("delegate_id NOT IN ")
                .add(excluded(listing.rule()))
                .add(" GROUP BY delegate_id ORDER BY received DESC, delegate_id LIMIT ?", limit)
                .list(
                        connection,
                        row ->
                                new TokenHolderListing.DelegateSum(
                                        Columns.id(row, 1),
                                        Address.of(row.getBytes(2)).hex(),
                                        row.getLong(3),
                                        listing.rule().weightOf(Columns.number(row, 4))));
    }

    private static Sql whereListed(String select, TokenHolderListing listing) {
        TokenRule rule = listing.rule();
        BigInteger unit = BigInteger.TEN.pow(rule.decimals() - rule.weightDecimals()).min(CEILING);
        BigInteger minBalance = rule.minimum().max(BigInteger.ONE).multiply(unit).min(CEILING);
        return Sql.of(select, unit)
                .where(
                        "reading_id = ? AND balance >= ? AND holder_id NOT IN ",
                        listing.readingId(),
                        minBalance)
                .add(excluded(rule));
    }

    private static Sql excluded(TokenRule rule) {
        Object[] ids =
                Stream.concat(Stream.of(Address.ZERO), rule.excluded().stream().map(Address::of))
                        .map(address -> WalletId.of(rule.chainId(), address))
                        .toArray();
        return Sql.of(Sql.marks(ids.length), ids);
    }
}
