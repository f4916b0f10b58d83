package com.rechain.dao.tally.log;

import static com.rechain.dao.tally.log.MerkleTree.nodeHash;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes and checks the inclusion and consistency proofs of RFC 6962; the checks follow RFC 9162
 * section 2.1.
 */
public final class MerkleProofs {

    private MerkleProofs() {}

    /** The audit path of one leaf, nearest sibling first. */
    public static List<byte[]> inclusion(List<byte[]> leafHashes, int index) {
        Subtrees tree = (from, to) -> MerkleTree.root(leafHashes.subList((int) from, (int) to));
        return inclusion(tree, index, leafHashes.size());
    }

    /** The audit path in a tree of {@code size} leaves that is not in memory. */
    public static List<byte[]> inclusion(Subtrees tree, long index, long size) {
        List<byte[]> path = new ArrayList<>();
        descend(tree, size, index, (from, to) -> to - from == 1, path);
        return path;
    }

    /** The proof that the tree of {@code secondSize} leaves begins with that of the first size. */
    public static List<byte[]> consistency(Subtrees tree, long firstSize, long secondSize) {
        List<byte[]> proof = new ArrayList<>();
        if (firstSize > 0 && firstSize < secondSize) {
            long from = descend(tree, secondSize, firstSize - 1, (_, to) -> to == firstSize, proof);
            if (from > 0) {
                proof.addFirst(tree.root(from, firstSize));
            }
        }
        return proof;
    }

    private interface NodeTest {
        boolean test(long from, long to);
    }

    /**
     * Goes from the root towards a leaf until {@code isLast}, and collects the siblings. Returns
     * the first leaf of the node where it stops.
     */
    private static long descend(
            Subtrees tree, long size, long leaf, NodeTest isLast, List<byte[]> siblings) {
        long from = 0;
        long to = size;
        while (!isLast.test(from, to)) {
            long split = from + Long.highestOneBit(to - from - 1);
            if (leaf < split) {
                siblings.addFirst(tree.root(split, to));
                to = split;
            } else {
                siblings.addFirst(tree.root(from, split));
                from = split;
            }
        }
        return from;
    }

    /** Whether the leaf is at {@code index} in the tree with this size and root. */
    public static boolean includes(
            byte[] leafHash, long index, long size, List<byte[]> proof, byte[] root) {
        if (index < 0 || index >= size || !proof.stream().allMatch(MerkleTree::isHash)) {
            return false;
        }
        long fn = index;
        long sn = size - 1;
        byte[] hash = leafHash;
        for (byte[] sibling : proof) {
            if (sn == 0) {
                return false;
            }
            if ((fn & 1) == 1 || fn == sn) {
                hash = nodeHash(sibling, hash);
                while ((fn & 1) == 0 && fn != 0) {
                    fn >>= 1;
                    sn >>= 1;
                }
            } else {
                hash = nodeHash(hash, sibling);
            }
            fn >>= 1;
            sn >>= 1;
        }
        return sn == 0 && MessageDigest.isEqual(hash, root);
    }

    /** Whether the second tree begins with the leaves of the first one. */
    public static boolean consistent(
            long firstSize,
            byte[] firstRoot,
            long secondSize,
            byte[] secondRoot,
            List<byte[]> proof) {
        if (firstSize < 0 || firstSize > secondSize) {
            return false;
        }
        if (firstSize == secondSize) {
            return proof.isEmpty() && MessageDigest.isEqual(firstRoot, secondRoot);
        }
        if (firstSize == 0) {
            return proof.isEmpty();
        }
        return isGrowth(firstSize, firstRoot, secondSize, secondRoot, proof);
    }

    private static boolean isGrowth(
            long firstSize,
            byte[] firstRoot,
            long secondSize,
            byte[] secondRoot,
            List<byte[]> proof) {
        boolean startsAtFirstRoot = Long.bitCount(firstSize) == 1;
        if (proof.isEmpty() || !proof.stream().allMatch(MerkleTree::isHash)) {
            return false;
        }
        int skipped = Long.numberOfTrailingZeros(~(firstSize - 1));
        long fn = (firstSize - 1) >> skipped;
        long sn = (secondSize - 1) >> skipped;
        byte[] first = startsAtFirstRoot ? firstRoot : proof.getFirst();
        byte[] second = first;
        for (byte[] sibling : startsAtFirstRoot ? proof : proof.subList(1, proof.size())) {
            if (sn == 0) {
                return false;
            }
            if ((fn & 1) == 1 || fn == sn) {
                first = nodeHash(sibling, first);
                second = nodeHash(sibling, second);
                while ((fn & 1) == 0 && fn != 0) {
                    fn >>= 1;
                    sn >>= 1;
                }
            } else {
                second = nodeHash(second, sibling);
            }
            fn >>= 1;
            sn >>= 1;
        }
        return sn == 0
                && MessageDigest.isEqual(first, firstRoot)
                && MessageDigest.isEqual(second, secondRoot);
    }
}
