package com.rechain.dao.perf.scenario;

/** The limits for a figure that should be low, from {@code perf/scenarios.yaml}. */
public record Band(double target, double warning, double critical) {

    /** The range that a figure is in. */
    public enum LimitRange {
        /** At or below the target. */
        TARGET,
        /** Above the target, but not alarming. */
        ABOVE_TARGET,
        WARNING,
        CRITICAL
    }

    public LimitRange rangeOf(double measured) {
        if (measured > critical) {
            return LimitRange.CRITICAL;
        }
        if (measured > warning) {
            return LimitRange.WARNING;
        }
        return measured > target ? LimitRange.ABOVE_TARGET : LimitRange.TARGET;
    }
}
