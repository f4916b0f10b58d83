package com.rechain.dao.tally.log;

import static com.rechain.dao.tally.log.MerkleTree.nodeHash;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * With hashes of 0 and 64 bytes, a tree of three leaves would grow into one with another third
 * leaf.
 */
class ProofLengthTest {
    private final byte[] firstTwo = nodeHash(leaf(1), leaf(2));
    private final byte[] allThree = joined(firstTwo, leaf(3));
    private final byte[] forgedRoot = nodeHash(allThree, nodeHash(leaf(8), leaf(9)));

    @Test
    void suchATreeIsNotConsistent() {
        List<byte[]> proof = List.of(new byte[0], joined(leaf(8), leaf(9)), allThree);

        assertThat(MerkleProofs.consistent(3, nodeHash(firstTwo, leaf(3)), 4, forgedRoot, proof))
                .isFalse();
    }

    @Test
    void itIncludesNothing() {
        assertThat(MerkleProofs.includes(leaf(8), 2, 4, List.of(leaf(9), allThree), forgedRoot))
                .isFalse();
        assertThat(
                        MultiProof.root(
                                4,
                                new long[] {2},
                                _ -> leaf(8),
                                List.of(allThree, leaf(9)).iterator()))
                .isEmpty();
    }

    private static byte[] leaf(int content) {
        return MerkleTree.leafHash(new byte[] {(byte) content});
    }

    private static byte[] joined(byte[] left, byte[] right) {
        return ByteBuffer.allocate(64).put(left).put(right).array();
    }
}
