package com.rechain.dao.perf.lab.result;

import com.rechain.dao.perf.scenario.Band;
import org.jspecify.annotations.Nullable;

/**
 * The rating of a figure.
 *
 * @param kind {@code band} for a limit that all load tests share, {@code goal} for a goal of this
 *     test
 * @param atLeast whether higher is better
 * @param warning a band's warning limit; null for a goal, as is {@code critical}
 * @param place the range of the measured value; for a goal TARGET if reached, otherwise
 *     ABOVE_TARGET
 */
public record Verdict(
        String name,
        String kind,
        double measured,
        String unit,
        boolean atLeast,
        double target,
        @Nullable Double warning,
        @Nullable Double critical,
        Band.LimitRange place) {

    static Verdict band(String name, String unit, double measured, Band band) {
        return new Verdict(
                name,
                "band",
                measured,
                unit,
                false,
                band.target(),
                band.warning(),
                band.critical(),
                band.rangeOf(measured));
    }

    static Verdict atMost(String name, String unit, double measured, double goal) {
        Band.LimitRange place =
                measured <= goal ? Band.LimitRange.TARGET : Band.LimitRange.ABOVE_TARGET;
        return new Verdict(name, "goal", measured, unit, false, goal, null, null, place);
    }

    static Verdict atLeast(String name, String unit, double measured, double goal) {
        Band.LimitRange place =
                measured >= goal ? Band.LimitRange.TARGET : Band.LimitRange.ABOVE_TARGET;
        return new Verdict(name, "goal", measured, unit, true, goal, null, null, place);
    }

    public boolean alarming() {
        return place == Band.LimitRange.WARNING || place == Band.LimitRange.CRITICAL;
    }
}
