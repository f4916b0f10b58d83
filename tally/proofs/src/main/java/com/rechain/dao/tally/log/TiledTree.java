package com.rechain.dao.tally.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The Merkle tree of a log at one size, read from its tiles. Not for use by several threads. */
public final class TiledTree implements Subtrees {
    private final long size;
    private final Function<Tile, List<byte[]>> tiles;

    /** Caches the last tile of each level, because proofs go from left to right. */
    private final Map<Integer, Loaded> last = new HashMap<>();

    /**
     * @param tiles reads the hashes of a tile
     */
    public TiledTree(long size, Function<Tile, List<byte[]>> tiles) {
        this.size = size;
        this.tiles = tiles;
    }

    private record Loaded(Tile tile, List<byte[]> hashes) {}

    @Override
    public byte[] root(long from, long to) {
        long leaves = to - from;
        if (Long.bitCount(leaves) != 1) {
            long split = from + Long.highestOneBit(leaves);
            return MerkleTree.nodeHash(root(from, split), root(split, to));
        }
        int height = Long.numberOfTrailingZeros(leaves);
        int level = height / Tile.HEIGHT;
        long first = from >> (level * Tile.HEIGHT);
        int offset = (int) (first % Tile.FULL);
        List<byte[]> hashes = hashes(Tile.of(level, first / Tile.FULL, size));
        return MerkleTree.root(hashes.subList(offset, offset + (1 << (height % Tile.HEIGHT))));
    }

    private List<byte[]> hashes(Tile tile) {
        Loaded loaded = last.get(tile.level());
        if (loaded == null || !loaded.tile().equals(tile)) {
            loaded = new Loaded(tile, tiles.apply(tile));
            last.put(tile.level(), loaded);
        }
        return loaded.hashes();
    }
}
