package com.rechain.dao.tally.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Proofs from tiles hold for the tree that was built leaf by leaf. */
class TiledTreeTest {
    private static final int LARGEST = 70_000;
    private static final List<List<byte[]>> LEVELS =
            List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    private static final List<byte[]> ROOTS = new ArrayList<>();

    private final Random random = new Random(33);

    @BeforeAll
    static void buildTheLog() {
        MerkleTree tree = new MerkleTree();
        ROOTS.add(tree.root());
        for (int i = 0; i < LARGEST; i++) {
            byte[] leaf = MerkleTree.leafHash(Integer.toString(i).getBytes(UTF_8));
            LEVELS.getFirst().add(leaf);
            tree = MerkleTree.resume(tree.size(), tree.state());
            tree.append(
                    leaf,
                    (hash, height) -> {
                        if (height % Tile.HEIGHT == 0) {
                            LEVELS.get(height / Tile.HEIGHT).add(hash);
                        }
                    });
            ROOTS.add(tree.root());
        }
        assertThat(ROOTS.getLast()).isEqualTo(MerkleTree.root(LEVELS.getFirst()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 255, 256, 257, 513, 65_536, 65_537, LARGEST})
    void entriesAreIncludedAndEarlierTreesAreConsistent(int size) {
        Subtrees tree = tree(size);

        for (int index :
                IntStream.concat(IntStream.of(0, size - 1), random.ints(30, 0, size)).toArray()) {
            List<byte[]> path = MerkleProofs.inclusion(tree, index, size);
            List<byte[]> growth = MerkleProofs.consistency(tree, index + 1, size);

            assertThat(
                            MerkleProofs.includes(
                                    LEVELS.getFirst().get(index),
                                    index,
                                    size,
                                    path,
                                    ROOTS.get(size)))
                    .isTrue();
            assertThat(
                            MerkleProofs.consistent(
                                    index + 1, ROOTS.get(index + 1), size, ROOTS.get(size), growth))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "300, 0", "300, 1", "300, 200", "70000, 500"})
    void oneProofShowsManyEntries(int size, int count) {
        long[] positions = random.longs(count, 0, size).distinct().sorted().toArray();
        List<byte[]> proof = new ArrayList<>();

        MultiProof.write(tree(size), size, positions, proof::add);

        assertThat(root(size, positions, proof).orElseThrow()).isEqualTo(ROOTS.get(size));
    }

    @Test
    void aProofOfManyFailsForOtherPositions() {
        List<byte[]> proof = new ArrayList<>();
        MultiProof.write(tree(8), 8, new long[] {2, 3}, proof::add);

        assertThat(root(8, new long[] {3, 2}, proof)).isEmpty();
        assertThat(root(8, new long[] {2, 3, 3}, proof)).isEmpty();
        assertThat(root(8, new long[] {2, 3, 8}, proof)).isEmpty();
        assertThat(root(8, new long[] {2}, proof)).isEmpty();
        assertThat(root(8, new long[] {0, 1}, proof).orElseThrow()).isNotEqualTo(ROOTS.get(8));
    }

    private static Optional<byte[]> root(int size, long[] positions, List<byte[]> proof) {
        return MultiProof.root(
                size, positions, n -> LEVELS.getFirst().get((int) positions[n]), proof.iterator());
    }

    private static Subtrees tree(long size) {
        return new TiledTree(
                size,
                tile ->
                        LEVELS.get(tile.level())
                                .subList((int) tile.first(), (int) tile.first() + tile.width()));
    }
}
