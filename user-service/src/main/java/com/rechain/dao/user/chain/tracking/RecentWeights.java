package com.rechain.dao.user.chain.tracking;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.token.Erc20;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.NodeBudget;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** Reads one token holder's weight from the chain, because stored balances can be a day old. */
@ApplicationScoped
public class RecentWeights {
    private static final Logger LOG = Logger.getLogger(RecentWeights.class);
    // Well below proposal-service's timeout for calls to this service.
    private static final long TIMEOUT_SECONDS = 2;

    private final Chains chains;
    private final TokenLookup lookup;
    private final Clock clock;

    RecentWeights(Chains chains, TokenLookup lookup, Clock clock) {
        this.chains = chains;
        this.lookup = lookup;
        this.clock = clock;
    }

    /**
     * The weight at the newest final block. Empty if the block {@code known} is recent enough, the
     * quota of lookups is used up, or the nodes do not answer in time.
     */
    public Optional<BigInteger> readIfNewerThan(Block known, TokenRule rule, Address holder) {
        return chains.find(rule.chainId())
                .filter(_ -> known.time().isBefore(rule.readAt(clock.instant())))
                .map(chain -> chain.budget(NodeBudget.Purpose.LOOKUP))
                .filter(budget -> lookup.tryAcquire(budget, WalletId.of(rule.chainId(), holder)))
                .flatMap(budget -> readWithTimeout(budget.nodes(), known, rule, holder));
    }

    private static Optional<BigInteger> readWithTimeout(
            Nodes nodes, Block known, TokenRule rule, Address holder) {
        return CompletableFuture.supplyAsync(
                        () -> read(nodes, known, rule, holder), Thread::startVirtualThread)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(cause -> {
                    LOG.warnf(
                            "Failed to read an author's balance on chain %d; using the newest reading: %s",
                            rule.chainId(), cause.toString());
                    return Optional.empty();
                })
                .join();
    }

    private static Optional<BigInteger> read(
            Nodes nodes, Block known, TokenRule rule, Address holder) {
        Erc20 contract = new Erc20(nodes, Address.of(rule.contract()));
        return Optional.of(Blocks.finalized(nodes))
                .filter(block -> block.number() > known.number())
                .map(block -> contract.holdings(block, List.of(holder), false).getFirst())
                .map(holding -> rule.listedWeight(holder.hex(), holding.balance()));
    }
}
