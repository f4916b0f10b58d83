package com.rechain.dao.tally.chain.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Hex;
import java.time.Instant;
import java.util.Optional;

/** Finds blocks by their number, their finality or their time. */
public final class Blocks {

    private Blocks() {}

    public static Block latest(Nodes nodes) {
        return named(nodes, "latest");
    }

    public static Block finalized(Nodes nodes) {
        return named(nodes, "finalized");
    }

    public static Block byNumber(Nodes nodes, long number) {
        return named(nodes, Hex.quantity(number));
    }

    /**
     * The last block at or before a time, or the first block of a younger chain. It is empty until
     * a later block is final, because until then another block can still come before that time.
     */
    public static Optional<Block> lastFinalAt(Nodes nodes, Instant time) {
        Block after = finalized(nodes);
        if (!after.time().isAfter(time)) {
            return Optional.empty();
        }
        // The block is usually recent, and some nodes lack old ones: search back in growing steps.
        Block before = after;
        for (long step = 1; before.time().isAfter(time) && before.number() > 0; step *= 4) {
            after = before;
            before = byNumber(nodes, Math.max(0, after.number() - step));
        }
        while (after.number() - before.number() > 1) {
            Block middle = byNumber(nodes, (before.number() + after.number()) / 2);
            if (middle.time().isAfter(time)) {
                after = middle;
            } else {
                before = middle;
            }
        }
        return Optional.of(before);
    }

    private static Block named(Nodes nodes, String name) {
        return nodes.read(result -> read(result, name), "eth_getBlockByNumber", name, false);
    }

    private static Block read(JsonNode block, String name) {
        if (block.isNull()) {
            throw new NodeException("does not have the block " + name);
        }
        long number = Hex.number(block.path("number").asText());
        long seconds = Hex.number(block.path("timestamp").asText());
        byte[] hash = Hex.bytes(block.path("hash").asText());
        if (hash.length != Abi.WORD
                || seconds > Instant.MAX.getEpochSecond()
                || (name.startsWith("0x") && number != Hex.number(name))) {
            throw new IllegalArgumentException("not the block that was asked for");
        }
        return new Block(number, Hex.of(hash), Instant.ofEpochSecond(seconds));
    }
}
