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
record Excess(FigureComparison figures, String subject, double factor) {
    /** Finds the subjects for which {@link FigureComparison#grew} is true. */
    static Stream<Excess> grown(
            FigureComparison figures, String figure, double times, double minIncrease) {
        return figures.run().between("", figure).stream()
                .filter(one -> figures.grew(one + figure, times, minIncrease))
                .map(one ->
                        new Excess(figures, one, figures.excess(one + figure, times, minIncrease)));
    }

    /** Like {@link #grown}, but skips subjects that have no healthy figure to compare with. */
    static Stream<Excess> overHealthy(
            FigureComparison figures, String figure, double times, double minIncrease) {
        return grown(figures, figure, times, minIncrease)
                .filter(one -> figures.healthy().has(one.subject + figure));
    }

    /** Finds the subjects whose figure reaches an absolute limit. */
    static Stream<Excess> over(FigureComparison figures, String figure, double limit) {
        return figures.run().between("", figure).stream()
                .map(one -> new Excess(figures, one, figures.current(one + figure) / limit))
                .filter(one -> one.factor >= 1);
    }

    double current(String figure) {
        return figures.current(subject + figure);
    }

    /** A line of evidence; {@code %s} in the label stands for the subject. */
    String evidenceLine(String label, String figure, String unit) {
        return figures.sentence(label.formatted(subject), subject + figure, unit);
    }

    Finding finding(Cause cause, String... evidence) {
        return findingAt(subject, cause, evidence);
    }

    Finding findingAt(String where, Cause cause, String... evidence) {
        return new Finding(cause, where, factor, List.of(evidence));
    }
}
