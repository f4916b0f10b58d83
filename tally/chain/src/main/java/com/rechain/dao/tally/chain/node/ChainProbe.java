package com.rechain.dao.tally.chain.node;

import com.rechain.dao.tally.chain.Hex;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Checks that a blockchain's nodes support every call that a token vote needs. */
public final class ChainProbe {

    /** An ordinary node keeps the state of only 128 blocks, so probe further back. */
    private static final long PROBE_DEPTH_BLOCKS = 200;

    private ChainProbe() {}

    /** Says what the nodes lack; empty if they lack nothing. */
    public static Optional<String> problem(Nodes nodes) {
        String needed = "a node that answers";
        try {
            Blocks.latest(nodes);
            needed = "the block tag finalized";
            long finalized = Blocks.finalized(nodes).number();
            needed = "Multicall3";
            Blocks.atNewest(nodes, Instant.now(), block -> Multicall.run(nodes, block, List.of()));
            needed = "logs";
            Logs.of(nodes, Multicall.ADDRESS, List.of(), finalized, finalized);
            needed = "old state";
            nodes.read(
                    result -> Hex.bytes(result.asText()),
                    "eth_getCode",
                    Multicall.ADDRESS.hex(),
                    Hex.quantity(Math.max(0, finalized - PROBE_DEPTH_BLOCKS)));
            return Optional.empty();
        } catch (NodeException e) {
            return Optional.of("The chain needs %s. %s".formatted(needed, e.getMessage()));
        }
    }
}
