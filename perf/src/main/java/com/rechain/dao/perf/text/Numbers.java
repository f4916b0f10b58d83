package com.rechain.dao.perf.text;

import java.util.Locale;

/** Formats numbers for people. */
public final class Numbers {

    private Numbers() {}

    /** Formats a number with three significant digits, or as a whole number from 100 on. */
    public static String text(double figure) {
        double size = Math.abs(figure);
        if (size >= 100 || figure == Math.rint(figure)) {
            return String.format(Locale.ROOT, "%,d", Math.round(figure));
        }
        return String.format(
                Locale.ROOT, size >= 10 ? "%.1f" : size >= 1 ? "%.2f" : "%.3f", figure);
    }
}
