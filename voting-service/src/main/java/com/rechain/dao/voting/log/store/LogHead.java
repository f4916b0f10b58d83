package com.rechain.dao.voting.log.store;

import com.rechain.dao.tally.log.MerkleTree;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of the log.
 *
 * @param tree the tree of the signed entries; a copy that the reader may extend
 * @param signed null until the log has an origin: at the first start, and after a restore
 * @param witnessed the last checkpoint of this origin that witnesses have cosigned
 * @param leader the sequencer whose lease has not ended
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
