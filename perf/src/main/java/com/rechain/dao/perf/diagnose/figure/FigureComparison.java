package com.rechain.dao.perf.diagnose.figure;

import java.util.Locale;

/** Compares the figures of a run with those of a healthy run. */
public record FigureComparison(Figures run, Figures healthy) {

    public double current(String name) {
        return run.get(name);
    }

    public double healthy(String name) {
        return healthy.get(name);
    }

    /**
     * Whether a figure is at least {@code factor} the healthy one and exceeds it by {@code
     * minIncrease}. The factor alone would flag tiny figures, and the difference alone would flag
     * noise in large ones.
     */
    public boolean grew(String name, double factor, double minIncrease) {
        return current(name) >= factor * healthy(name)
                && current(name) - healthy(name) >= minIncrease;
    }

    /** The figure divided by the threshold of {@link #grew}: 1 at the threshold. */
    public double excess(String name, double factor, double minIncrease) {
        double threshold = Math.max(factor * healthy(name), healthy(name) + minIncrease);
        return current(name) / threshold;
    }

    /** A figure as a line of text, with the healthy one if there is one. */
    public String evidenceLine(String what, String name, String unit) {
        String now = what + ": " + number(current(name)) + unit;
        return healthy.has(name) ? now + " (healthy: " + number(healthy(name)) + unit + ")" : now;
    }

    public static String number(double value) {
        String format = Math.abs(value) >= 100 ? "%,.0f" : Math.abs(value) >= 1 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, value);
    }

    public static String percent(double share) {
        return String.format(Locale.ROOT, "%.0f %%", 100 * share);
    }
}
