package com.rechain.dao.voting.log.store;

import com.rechain.dao.tally.log.MerkleTree;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The current state of the public log.
 *
 * @param tree the Merkle tree of the signed entries; a copy that the reader may extend
 * @param signed the latest checkpoint; null at the first start, and after a restore
 * @param witnessed the last checkpoint that witnesses (other parties' servers) have cosigned
 * @param leader the sequencer (the instance that appends entries) with an unexpired lease
 */
public record LogHead(
        MerkleTree tree,
        @Nullable SignedCheckpoint signed,
        @Nullable SignedCheckpoint witnessed,
        @Nullable UUID leader) {

    /** The newest checkpoint, with its cosignatures if it has some. */
    public Optional<SignedCheckpoint> newest() {
        return Optional.ofNullable(isWitnessed() ? witnessed : signed);
    }

    /** Whether the newest checkpoint has cosignatures. */
    public boolean isWitnessed() {
        return signed != null
                && witnessed != null
                && witnessed.checkpoint().equals(signed.checkpoint());
    }
}
