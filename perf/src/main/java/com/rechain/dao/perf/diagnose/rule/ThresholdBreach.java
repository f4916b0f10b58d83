package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import java.util.List;
import java.util.stream.Stream;

/**
 * A service, server or pool with a figure above a threshold.
 *
 * @param factor the figure divided by the threshold
 */
record ThresholdBreach(FigureComparison figures, String subject, double factor) {
    /** Finds the subjects for which {@link FigureComparison#grew} is true. */
    static Stream<ThresholdBreach> grown(
            FigureComparison figures, String figure, double times, double minIncrease) {
        return figures.run().namesBetween("", figure).stream()
                .filter(one -> figures.grew(one + figure, times, minIncrease))
                .map(one ->
                        new ThresholdBreach(
                                figures, one, figures.excess(one + figure, times, minIncrease)));
    }

    /** Like {@link #grown}, but skips subjects that have no healthy figure to compare with. */
    static Stream<ThresholdBreach> overHealthy(
            FigureComparison figures, String figure, double times, double minIncrease) {
        return grown(figures, figure, times, minIncrease)
                .filter(one -> figures.healthy().has(one.subject + figure));
    }

    /** Finds the subjects whose figure reaches an absolute limit. */
    static Stream<ThresholdBreach> over(FigureComparison figures, String figure, double limit) {
        return figures.run().namesBetween("", figure).stream()
                .map(one ->
                        new ThresholdBreach(figures, one, figures.current(one + figure) / limit))
                .filter(one -> one.factor >= 1);
    }

    double current(String figure) {
        return figures.current(subject + figure);
    }

    /** A line of evidence; {@code %s} in the label stands for the subject. */
    String evidenceLine(String label, String figure, String unit) {
        return figures.evidenceLine(label.formatted(subject), subject + figure, unit);
    }

    Finding finding(Cause cause, String... evidence) {
        return findingAt(subject, cause, evidence);
    }

    Finding findingAt(String where, Cause cause, String... evidence) {
        return new Finding(cause, where, factor, List.of(evidence));
    }
}
