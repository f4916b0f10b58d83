package com.rechain.dao.perf.lab.result;

import com.rechain.dao.perf.scenario.LoadCase;
import java.util.List;
import java.util.OptionalInt;
import org.HdrHistogram.Histogram;

/**
 * Analyses a run's throughput and latency over time: the highest rate that was served (the knee),
 * the throughput above it, and how fast latency recovered after a spike.
 */
final class RunCurve {
    private static final double MIN_ANSWERED_SHARE = 0.97;
    private static final double TOP_SHARE = 0.1;
    private static final double RECOVERED_FACTOR = 2;
    private static final double NOISE_MILLIS = 20;

    private final LoadCase loadCase;
    private final RequestCounts load;
    private final List<Point> goodput;

    RunCurve(LoadCase loadCase, RequestCounts load) {
        this.loadCase = loadCase;
        this.load = load;
        this.goodput = load.goodput().points();
    }

    /** The second with the highest rate that was still answered successfully. */
    int kneeSecond() {
        int knee = 0;
        double best = 0;
        for (int second = 0; second < Math.min(loadCase.seconds(), goodput.size()); second++) {
            double due = loadCase.intendedIn(second);
            if (smoothed(second) >= MIN_ANSWERED_SHARE * due && due >= best) {
                best = due;
                knee = second;
            }
        }
        return knee;
    }

    /** Successful responses per second at the knee. */
    double knee() {
        return smoothed(kneeSecond());
    }

    /** Throughput at the highest rate, in percent of the throughput at the knee. */
    double goodputPercent() {
        int end = Math.min(loadCase.peakEnd(), goodput.size());
        int begin = Math.max(0, end - Math.max(1, (int) (end * TOP_SHARE)));
        double top =
                goodput.subList(begin, end).stream().mapToDouble(Point::value).average().orElse(0);
        return knee() == 0 ? 0 : 100 * top / knee();
    }

    /** Seconds from the end of the spike until the latency is normal; empty if it never was. */
    OptionalInt recoverySeconds() {
        int first = loadCase.phases().getFirst().seconds();
        double before = p99Millis(0, first);
        int end = loadCase.peakEnd();
        for (int second = end; second < load.seconds(); second++) {
            double latency = p99Millis(second, second + 1);
            if (latency <= Math.max(RECOVERED_FACTOR * before, before + NOISE_MILLIS)) {
                return OptionalInt.of(second - end);
            }
        }
        return OptionalInt.empty();
    }

    private double p99Millis(int begin, int end) {
        Histogram latency = load.latency(slot -> slot.second() >= begin && slot.second() < end);
        return latency.getValueAtPercentile(99) / 1e3;
    }

    /**
     * The average of three seconds, because a request that is sent slightly late counts for the
     * next second.
     */
    private double smoothed(int second) {
        int begin = Math.max(0, second - 1);
        int end = Math.min(goodput.size(), second + 2);
        return goodput.subList(begin, end).stream().mapToDouble(Point::value).average().orElse(0);
    }
}
