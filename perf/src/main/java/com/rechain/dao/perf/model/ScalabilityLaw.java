package com.rechain.dao.perf.model;

import java.util.List;

/**
 * The universal scalability law: the throughput of {@code n} parallel requests (or instances) that
 * queue for a shared resource and exchange data with each other. N. J. Gunther, Guerrilla Capacity
 * Planning (2007), ch. 4-6.
 *
 * @param alone throughput per second for {@code n = 1}
 * @param contention share of the work that cannot run in parallel
 * @param coherence cost of the data exchange between each pair
 */
public record ScalabilityLaw(double alone, double contention, double coherence) {
    public static final int MIN_POINTS = 4;

    /** A measured point: the throughput of {@code n} parallel requests. */
    public record Point(double n, double perSecond) {}

    /**
     * Fits the law to measured points. It is linear in its coefficients when inverted: {@code n /
     * X(n)} is {@code (1 + contention (n - 1) + coherence n (n - 1)) / alone}.
     *
     * @throws IllegalArgumentException when there are too few points
     */
    public static ScalabilityLaw fit(List<Point> points) {
        if (points.size() < MIN_POINTS) {
            throw new IllegalArgumentException(
                    "a fit needs %d points, not %d".formatted(MIN_POINTS, points.size()));
        }
        double[][] rows = new double[points.size()][];
        double[] values = new double[points.size()];
        for (int i = 0; i < rows.length; i++) {
            Point point = points.get(i);
            double inverse = point.n() / point.perSecond();
            // Minimize relative errors, otherwise the points with the highest load dominate.
            rows[i] =
                    new double[] {
                        1 / inverse,
                        (point.n() - 1) / inverse,
                        point.n() * (point.n() - 1) / inverse
                    };
            values[i] = 1;
        }
        double[] found = LeastSquares.nonNegative(rows, values);
        return new ScalabilityLaw(1 / found[0], found[1] / found[0], found[2] / found[0]);
    }

    /** The throughput per second at concurrency {@code n}. */
    public double perSecond(double n) {
        return alone * n / (1 + contention * (n - 1) + coherence * n * (n - 1));
    }

    /** The concurrency with the highest throughput; infinite if throughput never falls. */
    public double peak() {
        return coherence == 0
                ? Double.POSITIVE_INFINITY
                : Math.sqrt(Math.max(0, 1 - contention) / coherence);
    }

    /** The highest possible throughput, per second. */
    public double limit() {
        if (coherence == 0) {
            return contention == 0 ? Double.POSITIVE_INFINITY : alone / contention;
        }
        return perSecond(Math.max(1, peak()));
    }
}
