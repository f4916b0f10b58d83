package com.rechain.dao.tally.chain.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.MalformedDataException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** Finds blockchain blocks by their number, their finality or their time. */
public final class Blocks {

    /** A healthy node has the state of every block that is older than this. */
    private static final Duration MAX_NODE_LAG = Duration.ofMinutes(1);

    private Blocks() {}

    public static Block latest(Nodes nodes) {
        return named(nodes, "latest");
    }

    /**
     * Reads at the newest block. A node, or another one behind the same URL, may not have that
     * block's state yet. If so, and the block is at most a minute old, this reads at the previous
     * block.
     */
    public static <T> T atNewest(Nodes nodes, Instant now, Function<Block, T> reader) {
        Block latest = latest(nodes);
        try {
            return reader.apply(latest);
        } catch (NodeException e) {
            if (!e.lacksBlock()
                    || latest.number() == 0
                    || latest.time().isBefore(now.minus(MAX_NODE_LAG))) {
                throw e;
            }
            return reader.apply(byNumber(nodes, latest.number() - 1));
        }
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
            throw NodeException.lackingBlock("does not have the block " + name);
        }
        long number = Hex.number(block.path("number").asText());
        long seconds = Hex.number(block.path("timestamp").asText());
        byte[] hash = new Abi.Word(Hex.bytes(block.path("hash").asText())).bytes();
        if (seconds > Instant.MAX.getEpochSecond()) {
            throw new MalformedDataException("the time of a block is out of range");
        }
        if (name.startsWith("0x") && number != Hex.number(name)) {
            throw new MalformedDataException(
                    "it has the block " + number + " instead of " + Hex.number(name));
        }
        return new Block(number, Hex.of(hash), Instant.ofEpochSecond(seconds));
    }
}
