package com.rechain.dao.perf.scenario;

/** The limits for a figure that should be low, from {@code perf/scenarios.yaml}. */
public record Band(double target, double warning, double critical) {

    /** The range that a figure is in. */
    public enum Place {
        /** At or below the target. */
        TARGET,
        /** Above the target, but not alarming. */
        ABOVE_TARGET,
        WARNING,
        CRITICAL
    }

    public Place of(double measured) {
        if (measured > critical) {
            return Place.CRITICAL;
        }
        if (measured > warning) {
            return Place.WARNING;
        }
        return measured > target ? Place.ABOVE_TARGET : Place.TARGET;
    }
}
