package com.rechain.dao.tally.log;

/** Gives the roots of the subtrees of one Merkle tree. */
@FunctionalInterface
public interface Subtrees {
    /**
     * The root over the leaves from {@code from} to just before {@code to}, which must be a node of
     * the tree.
     */
    byte[] root(long from, long to);
}
