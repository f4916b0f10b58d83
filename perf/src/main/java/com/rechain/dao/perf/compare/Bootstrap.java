package com.rechain.dao.perf.compare;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Computes confidence intervals for the ratio of paired runs by resampling the pairs. B. Efron,
 * "Bootstrap methods: another look at the jackknife", Annals of Statistics 7 (1979). It uses the
 * bootstrap-t of Efron and Tibshirani, An Introduction to the Bootstrap (1993), 12.5: with a dozen
 * runs, plain percentile intervals are too narrow and would often report a difference between equal
 * versions. Ratios are averaged as logarithms, so that twice as fast and half as fast cancel out.
 */
public final class Bootstrap {
    public static final int RESAMPLES = 10_000;
    private static final double MIN_ERROR_RATIO = 0.1;
    private static final long SEED = 20_261_126L;

    private final double[] logRatios;
    private final double mean;
    private final double error;
    // Sorted; used for every confidence level.
    private final double[] studentised;

    private Bootstrap(double[] logRatios) {
        this.logRatios = logRatios;
        mean = mean(logRatios);
        error = standardError(logRatios, mean);
        studentised = resample();
    }

    /** Creates one from pairs: {@code base[i]} and {@code candidate[i]} ran one after the other. */
    static Bootstrap ofPairs(double[] base, double[] candidate) {
        double[] logRatios = new double[Math.min(base.length, candidate.length)];
        for (int i = 0; i < logRatios.length; i++) {
            logRatios[i] = Math.log(candidate[i] / base[i]);
        }
        return new Bootstrap(logRatios);
    }

    /** The interval that contains the true ratio with this confidence, such as 0.95. */
    ConfidenceInterval interval(double confidence) {
        double tail = (1 - confidence) / 2;
        // In the bootstrap-t the upper quantile gives the lower end.
        double low = mean - quantile(1 - tail) * error;
        double high = mean - quantile(tail) * error;
        return new ConfidenceInterval(Math.exp(low), Math.exp(mean), Math.exp(high));
    }

    private double quantile(double share) {
        if (studentised.length == 0) {
            return 0;
        }
        int index = (int) Math.ceil(share * studentised.length) - 1;
        return studentised[Math.clamp(index, 0, studentised.length - 1)];
    }

    private double[] resample() {
        SplittableRandom random = new SplittableRandom(SEED);
        double[] resampled = new double[logRatios.length];
        double[] found = new double[RESAMPLES];
        int count = 0;
        for (int i = 0; i < RESAMPLES; i++) {
            for (int j = 0; j < resampled.length; j++) {
                resampled[j] = logRatios[random.nextInt(logRatios.length)];
            }
            double resampledMean = mean(resampled);
            double resampledError = standardError(resampled, resampledMean);
            // Skip resamples of almost equal pairs: their spread is too small to divide by.
            if (resampledError > MIN_ERROR_RATIO * error) {
                found[count++] = (resampledMean - mean) / resampledError;
            }
        }
        double[] sorted = Arrays.copyOf(found, count);
        Arrays.sort(sorted);
        return sorted;
    }

    // Uses a loop, because a stream is many times slower for a dozen values.
    static double mean(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += value;
        }
        return sum / values.length;
    }

    private static double standardError(double[] values, double mean) {
        double squares = 0;
        for (double value : values) {
            squares += (value - mean) * (value - mean);
        }
        return Math.sqrt(squares / (values.length - 1) / values.length);
    }
}
