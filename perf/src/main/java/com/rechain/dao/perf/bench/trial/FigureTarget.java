package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.perf.bench.result.Bound;
import org.jspecify.annotations.Nullable;

/**
 * A figure that a benchmark measures, with its goals.
 *
 * @param goal limit for the figure, if there is one
 * @param ratioGoal limit for the figure divided by the peer's of the same round, if there is one
 */
public record FigureTarget(
        String name, String unit, @Nullable Bound goal, @Nullable Bound ratioGoal) {

    /** A figure without a goal, only for comparison with later results. */
    public static FigureTarget of(String name, String unit) {
        return new FigureTarget(name, unit, null, null);
    }

    public FigureTarget atMost(double value) {
        return new FigureTarget(name, unit, Bound.atMost(value), ratioGoal);
    }

    public FigureTarget atLeast(double value) {
        return new FigureTarget(name, unit, Bound.atLeast(value), ratioGoal);
    }

    public FigureTarget ratioAtMost(double value) {
        return new FigureTarget(name, unit, goal, Bound.atMost(value));
    }

    public FigureTarget ratioAtLeast(double value) {
        return new FigureTarget(name, unit, goal, Bound.atLeast(value));
    }
}
