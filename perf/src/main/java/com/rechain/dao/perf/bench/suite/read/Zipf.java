package com.rechain.dao.perf.bench.suite.read;

import java.util.Arrays;
import java.util.Random;

/**
 * Picks random items by Zipf's law with exponent 1: the probability of the k-th most popular item
 * is proportional to 1/k. The same seed gives the same sequence.
 */
final class Zipf {
    private final double[] cumulativeWeights;
    private final Random random;

    Zipf(int items, long seed) {
        cumulativeWeights = new double[items];
        double sum = 0;
        for (int k = 0; k < items; k++) {
            sum += 1.0 / (k + 1);
            cumulativeWeights[k] = sum;
        }
        random = new Random(seed);
    }

    /** Returns the index of a random item; 0 is the most popular. */
    int next() {
        double drawn = random.nextDouble() * cumulativeWeights[cumulativeWeights.length - 1];
        int found = Arrays.binarySearch(cumulativeWeights, drawn);
        return Math.min(cumulativeWeights.length - 1, found < 0 ? -found - 1 : found + 1);
    }
}
