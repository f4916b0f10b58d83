package com.rechain.dao.user.chain.listing;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.reading.BalanceReading;
import java.math.BigInteger;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A complete snapshot of token balances (a "reading"), with the rule that turns them into voting
 * weights. A holder is "listed" if the rule gives it weight. The weights never change.
 *
 * @param holders the number of addresses with a balance, listed or not
 */
public record TokenHolderListing(UUID readingId, Block block, long holders, TokenRule rule) {

    public static TokenHolderListing of(BalanceReading reading, TokenRule rule) {
        return new TokenHolderListing(
                reading.id(), reading.result().block(), reading.result().holderCount(), rule);
    }

    /** A listed holder. The delegate is the address that the weight flows to. */
    public record Entry(
            UUID userId,
            String address,
            @JsonFormat(shape = JsonFormat.Shape.STRING) BigInteger weight,
            @Nullable String delegate) {}

    /** The number of listed holders, and the sum, minimum and maximum of their weights. */
    public record Totals(long holders, BigInteger weight, BigInteger least, BigInteger most) {
        public static final Totals NONE =
                new Totals(0, BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO);

        Totals plus(Totals other) {
            if (holders == 0 || other.holders == 0) {
                return holders == 0 ? other : this;
            }
            return new Totals(
                    holders + other.holders,
                    weight.add(other.weight),
                    least.min(other.least),
                    most.max(other.most));
        }
    }

    /** An address with the weight that listed holders delegate to it. */
    public record DelegateSum(UUID userId, String address, long delegators, BigInteger received) {}

    /** Filters holdings to the listed ones. */
    List<Entry> entries(List<Holding> holdings) {
        return holdings.stream()
                .map(this::entry)
                .filter(entry -> entry.weight().signum() > 0)
                .toList();
    }

    /** Converts a holding to an entry. An unlisted holder gets weight 0 and no delegate. */
    public Entry entry(Holding holding) {
        String address = holding.address().hex();
        BigInteger weight = rule.listedWeight(address, holding.balance());
        Address delegate = weight.signum() == 0 ? null : holding.delegate();
        return new Entry(
                WalletId.of(rule.chainId(), holding.address()),
                address,
                weight,
                rule.delegateOf(address, delegate == null ? null : delegate.hex()).orElse(null));
    }
}
