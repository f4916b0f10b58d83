package com.rechain.dao.tally.log;

import com.rechain.dao.tally.json.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The Merkle tree of RFC 6962 section 2.1 over SHA-256, built leaf by leaf. Only the roots of its
 * complete subtrees are kept, so it needs little memory for an electorate of any size. Leaves and
 * nodes have different prefixes, so a leaf cannot pass as a node.
 */
public final class MerkleTree {

    private static final int HASH_LENGTH = 32;
    private static final byte[] LEAF = {0};
    private static final byte[] NODE = {1};

    /** Roots of complete subtrees, largest first; the set bits of {@link #size} are their sizes. */
    private final List<byte[]> complete = new ArrayList<>();

    private long size;

    public static byte[] leafHash(byte[] data) {
        return Sha256.of(LEAF, data);
    }

    public static byte[] nodeHash(byte[] left, byte[] right) {
        return Sha256.of(NODE, left, right);
    }

    /** Hashes of other lengths could shift the boundary between a node's two halves. */
    static boolean isHash(byte[] bytes) {
        return bytes.length == HASH_LENGTH;
    }

    /** The root over leaf hashes in order. */
    public static byte[] root(Iterable<byte[]> leafHashes) {
        MerkleTree tree = new MerkleTree();
        leafHashes.forEach(tree::append);
        return tree.root();
    }

    /** Continues a tree of {@code size} leaves from its {@link #state}. */
    public static MerkleTree resume(long size, byte[] state) {
        if (state.length != Long.bitCount(size) * HASH_LENGTH) {
            throw new IllegalArgumentException("This is not the state of " + size + " leaves");
        }
        MerkleTree tree = new MerkleTree();
        for (int at = 0; at < state.length; at += HASH_LENGTH) {
            tree.complete.add(Arrays.copyOfRange(state, at, at + HASH_LENGTH));
        }
        tree.size = size;
        return tree;
    }

    /** The roots of its complete subtrees, one after the other. */
    public byte[] state() {
        ByteBuffer state = ByteBuffer.allocate(complete.size() * HASH_LENGTH);
        complete.forEach(state::put);
        return state.array();
    }

    public MerkleTree append(byte[] leafHash) {
        return append(leafHash, (_, _) -> {});
    }

    /**
     * @param completed gets the root and the height of each subtree that this leaf completes
     */
    public MerkleTree append(byte[] leafHash, ObjIntConsumer<byte[]> completed) {
        byte[] hash = leafHash;
        for (int height = 0; (size >> height & 1) == 1; height++) {
            hash = nodeHash(complete.removeLast(), hash);
            completed.accept(hash, height + 1);
        }
        complete.add(hash);
        size++;
        return this;
    }

    public long size() {
        return size;
    }

    /** The root over all leaves so far; for an empty tree, the hash of no bytes. */
    public byte[] root() {
        if (complete.isEmpty()) {
            return Sha256.of();
        }
        byte[] root = complete.getLast();
        for (int i = complete.size() - 2; i >= 0; i--) {
            root = nodeHash(complete.get(i), root);
        }
        return root;
    }
}
