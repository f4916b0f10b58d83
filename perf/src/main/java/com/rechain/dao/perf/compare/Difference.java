package com.rechain.dao.perf.compare;

import com.rechain.dao.perf.model.Median;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One figure of base and candidate. Each factory method applies its own test of whether the
 * difference is significant.
 *
 * @param interval the 95 % confidence interval of the ratio; null if the test has none
 */
public record Difference(
        ComparedFigure figure,
        double base,
        double candidate,
        @Nullable ConfidenceInterval interval,
        boolean significant) {
    /** With fewer rounds, a difference could be chance. */
    static final int MIN_ROUNDS = 3;

    /** Smaller differences are ignored, even if no rounds overlap. */
    private static final double NOTICEABLE = 0.03;

    /** Smaller values are noise, in milliseconds or percent. */
    private static final double NOISE = 1;

    private static final double CONFIDENCE = 0.95;

    /**
     * Compares the medians of a few rounds. They differ only if the ranges of the rounds do not
     * overlap.
     */
    public static Difference ofRounds(
            ComparedFigure figure, List<Double> base, List<Double> candidate) {
        double from = Median.of(base);
        double to = Median.of(candidate);
        boolean separate =
                Collections.max(base) < Collections.min(candidate)
                        || Collections.max(candidate) < Collections.min(base);
        boolean enough = Math.min(base.size(), candidate.size()) >= MIN_ROUNDS;
        return new Difference(
                figure,
                from,
                to,
                null,
                separate && enough && Math.abs(to / from - 1) >= NOTICEABLE);
    }

    /**
     * Compares two single runs. Any difference is significant, unless lower is better and both
     * values are within the noise.
     */
    public static Difference ofRuns(ComparedFigure figure, double base, double candidate) {
        boolean large = figure.moreIsBetter() || Math.max(base, candidate) > NOISE;
        return new Difference(figure, base, candidate, null, large && base != candidate);
    }

    /**
     * Compares interleaved runs. They differ only if the interval excludes 1 at a confidence that
     * is corrected for the number of figures (Bonferroni): four figures at 95 % each would report a
     * difference between equal versions in every fifth comparison.
     */
    static Difference ofPairs(
            ComparedFigure figure, double[] base, double[] candidate, int figures) {
        Bootstrap bootstrap = Bootstrap.ofPairs(base, candidate);
        return new Difference(
                figure,
                Bootstrap.mean(base),
                Bootstrap.mean(candidate),
                bootstrap.interval(CONFIDENCE),
                bootstrap.interval(1 - (1 - CONFIDENCE) / figures).excludesOne());
    }

    /** The candidate's figure divided by the base's. */
    public double ratio() {
        return interval == null ? candidate / base : interval.ratio();
    }

    public Improvement verdict() {
        if (!significant) {
            return Improvement.CANNOT_TELL;
        }
        return (ratio() > 1) == figure.moreIsBetter() ? Improvement.IMPROVED : Improvement.WORSE;
    }

    /**
     * The change in percent: positive if worse, negative if better. A worsening from or to zero
     * counts as 100.
     */
    public double worsePercent() {
        if (!significant) {
            return 0;
        }
        double factor = figure.moreIsBetter() ? base / candidate : candidate / base;
        return Double.isInfinite(factor) ? 100 : 100 * (factor - 1);
    }
}
