package com.rechain.dao.user.chain;

import com.rechain.dao.tally.chain.node.Block;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The block at which balances were read. */
@Schema(name = "ReadingBlock")
public record BlockView(@Schema(examples = "21000000") long number, String hash, Instant time) {
    public static BlockView of(Block block) {
        return new BlockView(block.number(), block.hash(), block.time());
    }
}
