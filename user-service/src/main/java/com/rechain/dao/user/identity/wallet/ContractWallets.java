package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.signature.ContractSignatures;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.Chains;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;

/**
 * Asks smart-contract wallets whether they accept a signature (ERC-1271), even before they are
 * deployed (ERC-6492).
 */
@ApplicationScoped
class ContractWallets {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final Chains chains;
    private final Clock clock;

    ContractWallets(Chains chains, Clock clock) {
        this.chains = chains;
        this.clock = clock;
    }

    sealed interface Outcome {}

    /** The contract's answer at a block. An address without code accepts nothing. */
    record Checked(boolean valid, long blockNumber) implements Outcome {}

    /** No node has answered, so the signature's validity is unknown. */
    record Unchecked(Problem problem) implements Outcome {}

    /** Asks at the newest block, so that an owner who was just removed is refused. */
    Outcome check(long chainId, Address address, byte[] hash, byte[] signature) {
        Nodes nodes = chains.find(chainId).map(Chain::nodes).orElse(null);
        if (nodes == null) {
            return unchecked("This platform has no node of chain " + chainId + ".");
        }
        try {
            return Blocks.atNewest(
                    nodes,
                    clock.instant(),
                    block ->
                            new Checked(
                                    ContractSignatures.isValid(
                                            nodes, block, address, hash, signature),
                                    block.number()));
        } catch (NodeException e) {
            return unchecked(String.valueOf(e.getMessage()));
        }
    }

    private static Outcome unchecked(String cause) {
        return new Unchecked(
                PlatformProblem.UNAVAILABLE
                        .with("The signature of a contract cannot be checked now. " + cause)
                        .retryAfter(RETRY_AFTER));
    }
}
