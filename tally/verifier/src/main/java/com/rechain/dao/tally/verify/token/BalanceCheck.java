package com.rechain.dao.tally.verify.token;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.token.Erc20;
import com.rechain.dao.tally.chain.token.HolderScanner;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.statement.Share;
import com.rechain.dao.tally.verify.token.TokenHoldersCheck.Holder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares each voter's weight and delegate with the ERC-20 token on the chain, and accounts for
 * the rest of the supply. No holder is missing if that rest is too small for a vote.
 */
final class BalanceCheck {

    private static final int RESCANS = 3;
    private static final int PROGRESS_EVERY = 20_000;

    private final TokenVote vote;
    private final TokenRule rule;
    private final Nodes nodes;
    private final Address contract;
    private final Erc20 token;
    private final Backoff backoff;
    private final Findings findings;
    private final Set<Address> queriedAddresses = new HashSet<>();

    /** The sum of the balances of {@link #queriedAddresses}. */
    private BigInteger found = BigInteger.ZERO;

    /** The sum of the balances of the holders who have a vote. */
    private BigInteger listed = BigInteger.ZERO;

    private BigInteger excluded = BigInteger.ZERO;
    private BigInteger belowMinimum = BigInteger.ZERO;

    /** The total balance lost to rounding, including that of token holders left without weight. */
    private BigInteger rounded = BigInteger.ZERO;

    BalanceCheck(TokenVote vote, Nodes nodes, Backoff backoff, Findings findings) {
        this.vote = vote;
        this.nodes = nodes;
        this.backoff = backoff;
        this.findings = findings;
        rule = vote.rule;
        contract = Address.of(rule.contract());
        token = new Erc20(nodes, contract);
    }

    void run(boolean scans) throws InterruptedException {
        BigInteger supply = backoff.call(() -> token.totalSupply(vote.block));
        compare(vote.holders);
        compareUnlisted(
                Stream.concat(Stream.of(Address.ZERO), rule.excluded().stream().map(Address::of)));

        if (scans) {
            scanUntilComplete(supply);
        }
        BigInteger rest = supply.subtract(found);
        if (rest.signum() < 0 || (scans && rest.signum() > 0)) {
            throw new NodeException(
                    "The balances add up to %s tokens, but the supply is %s. The node may lose logs: try another."
                            .formatted(tokens(found), tokens(supply)));
        }
        describe(supply, rest);
        if (rule.weightOf(rest).compareTo(rule.minimum().max(BigInteger.ONE)) >= 0) {
            findings.cannotProve(
                    "that no holder is missing: %s tokens belong to unknown addresses, which --scan finds",
                    tokens(rest));
        }
    }

    private void describe(BigInteger supply, BigInteger unknown) {
        findings.note(
                "Of the supply of %s tokens, the voters held %s.", tokens(supply), tokens(listed));
        if (rounded.signum() > 0) {
            findings.note(
                    "Rounding to %d decimals has taken %s tokens from the holders.",
                    rule.weightDecimals(), tokens(rounded));
        }
        Share lost = new Share(rule.weightOf(rounded), 0);
        if (vote.statement.filter(found -> found.margin().isReachedBy(lost)).isPresent()) {
            findings.caveat(
                    "Rounding has taken %s tokens from the holders. That can decide the outcome."
                            .formatted(tokens(rounded)));
        }
        describePart(excluded, "addresses that the rules exclude");
        describePart(belowMinimum, "holders below the minimum");
        describePart(unknown, "addresses that only --scan finds");
    }

    private void describePart(BigInteger amount, String owners) {
        if (amount.signum() > 0) {
            findings.note("%s tokens had no vote: they belonged to %s.", tokens(amount), owners);
        }
    }

    private void scanUntilComplete(BigInteger supply) throws InterruptedException {
        long first = backoff.call(() -> token.deploymentBlock(vote.block));
        scan(new HolderScanner(nodes, contract), first);
        for (int attempt = 1; attempt <= RESCANS && found.compareTo(supply) < 0; attempt++) {
            nodes.preferNext();
            // A node without old state may have reported too late a deployment, so ask again.
            first = Math.min(first, backoff.call(() -> token.deploymentBlock(vote.block)));
            scan(HolderScanner.again(nodes, contract, attempt), first);
        }
    }

    private void scan(HolderScanner scanner, long first) throws InterruptedException {
        long last = vote.block.number();
        findings.progress("Searching the blocks %,d to %,d for holders", first, last);
        Set<Address> addresses = new TreeSet<>();
        long next = first;
        for (int steps = 1; next <= last; steps++) {
            long from = next;
            HolderScanner.Step step = backoff.call(() -> scanner.next(from, last));
            step.addresses().stream()
                    .filter(address -> !queriedAddresses.contains(address))
                    .forEach(addresses::add);
            next = step.lastBlock() + 1;
            if (steps % 100 == 0) {
                findings.progress("  block %,d", step.lastBlock());
            }
        }
        compareUnlisted(addresses.stream());
    }

    private void compareUnlisted(Stream<Address> addresses) throws InterruptedException {
        compare(addresses.map(address -> new Holder(address, BigInteger.ZERO, null)).toList());
    }

    private void compare(List<Holder> claims) throws InterruptedException {
        boolean withDelegates = rule.delegation() == TokenRule.Delegation.TOKEN;
        for (int start = 0; start < claims.size(); start += Erc20.HOLDERS_PER_CALL) {
            List<Holder> batch =
                    claims.subList(start, Math.min(claims.size(), start + Erc20.HOLDERS_PER_CALL));
            List<Address> addresses = batch.stream().map(Holder::address).toList();
            List<Holding> holdings =
                    backoff.call(() -> token.holdings(vote.block, addresses, withDelegates));
            for (int i = 0; i < batch.size(); i++) {
                compare(batch.get(i), holdings.get(i));
            }
            if (start > 0 && start % PROGRESS_EVERY == 0) {
                findings.progress("  %,d balances", start);
            }
        }
    }

    private void compare(Holder claim, Holding actual) {
        Address address = claim.address();
        BigInteger weight = rule.listedWeight(address.hex(), actual.balance());
        if (queriedAddresses.add(address)) {
            found = found.add(actual.balance());
            if (rule.excludes(address.hex())) {
                excluded = excluded.add(actual.balance());
            } else if (weight.signum() == 0) {
                belowMinimum = belowMinimum.add(actual.balance());
            }
            boolean isOnlyRounded =
                    weight.signum() > 0 || rule.minimum().compareTo(BigInteger.ONE) <= 0;
            if (isOnlyRounded && !rule.excludes(address.hex())) {
                BigInteger unit = BigInteger.TEN.pow(rule.decimals() - rule.weightDecimals());
                rounded = rounded.add(actual.balance().mod(unit));
            }
        }
        if (claim.weight().signum() == 0) {
            findings.require(
                    weight.signum() == 0,
                    "%s held %s tokens, but was left out of the electorate.",
                    address,
                    tokens(actual.balance()));
            return;
        }
        listed = listed.add(actual.balance());
        findings.require(
                weight.equals(claim.weight()),
                "%s has the weight %s, but its balance gives it %s.",
                address,
                claim.weight(),
                weight);
        String claimed = Objects.toString(claim.delegate(), "no address");
        String delegate =
                Optional.ofNullable(actual.delegate())
                        .flatMap(named -> rule.delegateOf(address.hex(), named.hex()))
                        .orElse("no address");
        findings.require(
                claimed.equals(delegate),
                "The weight of %s flows to %s, but on the chain to %s.",
                address,
                claimed,
                delegate);
    }

    private String tokens(BigInteger amount) {
        return new BigDecimal(amount, rule.decimals()).stripTrailingZeros().toPlainString();
    }
}
