package com.rechain.dao.tally.log;

import java.nio.LongBuffer;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A Merkle inclusion proof for many leaves at once: the roots of the largest subtrees that contain
 * none of them, from left to right.
 */
public final class MultiProof {
    private MultiProof() {}

    /**
     * Makes the proof.
     *
     * @param positions ascending, and below {@code size}
     */
    public static void write(Subtrees tree, long size, long[] positions, Consumer<byte[]> proof) {
        write(tree, 0, size, LongBuffer.wrap(positions), proof);
    }

    /**
     * The root that follows from a proof; empty if it has too few or too many hashes.
     *
     * @param leaf the hash of the leaf at the n-th of the positions
     */
    public static Optional<byte[]> root(
            long size, long[] positions, IntFunction<byte[]> leaf, Iterator<byte[]> proof) {
        LongBuffer rest = LongBuffer.wrap(positions);
        Optional<byte[]> root =
                size == 0 ? Optional.of(new MerkleTree().root()) : root(0, size, rest, leaf, proof);
        return root.filter(_ -> !rest.hasRemaining() && !proof.hasNext());
    }

    private static void write(
            Subtrees tree, long from, long to, LongBuffer rest, Consumer<byte[]> proof) {
        if (from == to) {
            return;
        }
        if (!isNextWithin(rest, from, to)) {
            proof.accept(tree.root(from, to));
        } else if (to - from == 1) {
            rest.get();
        } else {
            write(tree, from, split(from, to), rest, proof);
            write(tree, split(from, to), to, rest, proof);
        }
    }

    private static Optional<byte[]> root(
            long from, long to, LongBuffer rest, IntFunction<byte[]> leaf, Iterator<byte[]> proof) {
        if (!isNextWithin(rest, from, to)) {
            return proof.hasNext()
                    ? Optional.of(proof.next()).filter(MerkleTree::isHash)
                    : Optional.empty();
        }
        if (to - from == 1) {
            rest.get();
            return Optional.of(leaf.apply(rest.position() - 1));
        }
        return root(from, split(from, to), rest, leaf, proof)
                .flatMap(left ->
                        root(split(from, to), to, rest, leaf, proof)
                                .map(right -> MerkleTree.nodeHash(left, right)));
    }

    private static boolean isNextWithin(LongBuffer rest, long from, long to) {
        return rest.hasRemaining()
                && rest.get(rest.position()) >= from
                && rest.get(rest.position()) < to;
    }

    private static long split(long from, long to) {
        return from + Long.highestOneBit(to - from - 1);
    }
}
