package com.rechain.dao.tally.rules;

import static com.rechain.dao.tally.power.Delegation.WHOLE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Coded;
import com.rechain.dao.tally.json.ObjectReader;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.power.Hop;
import com.rechain.dao.tally.power.Scope;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Turns the balances and delegates of an ERC-20 token into the weights and flows of a vote. All
 * addresses are in lower case.
 *
 * @param decimals the decimals of the token's balances
 * @param weightDecimals the decimals to which a balance is rounded down
 * @param minimum the least weight that is listed, in the smallest unit of weight
 * @param excluded addresses that neither vote nor receive weight, such as a treasury
 * @param leadSeconds how long before the start of the vote the balances are read
 */
public record TokenRule(
        long chainId,
        String contract,
        int decimals,
        int weightDecimals,
        BigInteger minimum,
        List<String> excluded,
        Delegation delegation,
        long leadSeconds) {

    public static final int MOST_EXCLUDED = 100;
    public static final int MOST_HOLDERS = 1_000_000;

    /** A balance has 256 bits, so one whole token cannot have more zeros. */
    public static final int MOST_DECIMALS = 77;

    static final int MOST_WEIGHT_DECIMALS = 18;

    private static final String ZERO_ADDRESS = "0x" + "0".repeat(40);

    /** The source of delegations. */
    public enum Delegation implements Coded {
        NONE,
        /** The token's function {@code delegates(address)}. */
        TOKEN
    }

    /** The reason why an address has no weight of its own. */
    public enum Unlisted {
        NO_BALANCE,
        BELOW_MINIMUM,
        EXCLUDED
    }

    public TokenRule {
        excluded = List.copyOf(new TreeSet<>(excluded));
    }

    public static Parsed<TokenRule> parse(JsonNode json) {
        ObjectReader reader = ObjectReader.of(json);
        return TokenRuleReader.read(reader)
                .<Parsed<TokenRule>>map(Parsed.Accepted::new)
                .orElseGet(() -> new Parsed.Refused<>(reader.faults()));
    }

    /** The most decimals at which the total supply fits a secret vote's limit; 0 if none do. */
    public static int weightDecimalsFor(BigInteger supply, int decimals) {
        int kept = Math.min(decimals, MOST_WEIGHT_DECIMALS);
        while (kept > 0 && dropDigits(supply, decimals - kept).compareTo(SecretLimits.WEIGHT) > 0) {
            kept--;
        }
        return kept;
    }

    /** The flow of a holder's whole weight to the delegate. */
    public static Flow flow(UUID ownerId, UUID delegateId, BigInteger weight) {
        return new Flow(ownerId, List.of(new Hop(delegateId, new Scope.Space(), WHOLE)), weight);
    }

    /** Rounds a balance down to a weight. */
    public BigInteger weightOf(BigInteger balance) {
        return dropDigits(balance, decimals - weightDecimals);
    }

    /** The holder's own weight in the electorate; 0 if the holder is not listed. */
    public BigInteger listedWeight(String address, BigInteger balance) {
        return whyUnlisted(address, balance).isPresent() ? BigInteger.ZERO : weightOf(balance);
    }

    public Optional<Unlisted> whyUnlisted(String address, BigInteger balance) {
        if (excludes(address)) {
            return Optional.of(Unlisted.EXCLUDED);
        }
        if (balance.signum() == 0) {
            return Optional.of(Unlisted.NO_BALANCE);
        }
        return weightOf(balance).compareTo(minimum.max(BigInteger.ONE)) < 0
                ? Optional.of(Unlisted.BELOW_MINIMUM)
                : Optional.empty();
    }

    /** The zero address is always excluded: some tokens keep burnt amounts there. */
    public boolean excludes(String address) {
        return address.equals(ZERO_ADDRESS) || Collections.binarySearch(excluded, address) >= 0;
    }

    /**
     * The address that receives a listed holder's weight, given the delegate that the token names.
     */
    public Optional<String> delegateOf(String holder, @Nullable String onChain) {
        return Optional.ofNullable(delegation == Delegation.TOKEN ? onChain : null)
                .filter(delegate -> !delegate.equals(holder) && !excludes(delegate));
    }

    /** The snapshot time. Balances are read at the last block at or before it. */
    public Instant readAt(Instant startsAt) {
        return startsAt.minusSeconds(leadSeconds);
    }

    /** The only rule of delegation that fits this token. */
    public DelegationRule delegationRule() {
        return delegation == Delegation.TOKEN ? DelegationRule.DIRECT : new DelegationRule(0, null);
    }

    public ObjectNode toJson() {
        ObjectNode json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("chainId", Long.toString(chainId))
                        .put("contract", contract)
                        .put("decimals", Integer.toString(decimals))
                        .put("weightDecimals", Integer.toString(weightDecimals))
                        .put("minimum", minimum.toString())
                        .put("delegation", delegation.code())
                        .put("leadSeconds", Long.toString(leadSeconds));
        excluded.forEach(json.putArray("excluded")::add);
        return json;
    }

    private static BigInteger dropDigits(BigInteger amount, int digits) {
        return amount.divide(BigInteger.TEN.pow(digits));
    }
}
