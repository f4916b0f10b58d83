package com.rechain.dao.perf.lab.result;

import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.observe.Observation;
import com.rechain.dao.perf.observe.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/** The metrics recorded during a run, as series over its seconds. */
public final class ObservedSeries {
    private final List<Observation> seconds;
    private final long begin;

    private ObservedSeries(List<Observation> seconds, long begin) {
        this.seconds = seconds;
        this.begin = begin;
    }

    /**
     * @param folder the run's folder
     * @param begin start of the run, in epoch milliseconds
     * @throws UsageException when the file is missing or incomplete
     */
    public static ObservedSeries read(Path folder, long begin) throws IOException {
        return new ObservedSeries(Timeline.read(folder), begin);
    }

    /** All observations in chronological order; at least two. */
    public List<Observation> observations() {
        return seconds;
    }

    SortedSet<String> sources(String name) {
        SortedSet<String> sources = new TreeSet<>();
        for (Observation second : seconds) {
            second.sources()
                    .forEach((source, figures) -> {
                        if (figures.keySet().stream()
                                .map(Observation::nameOf)
                                .anyMatch(name::equals)) {
                            sources.add(source);
                        }
                    });
        }
        return sources;
    }

    Series gauge(String name, String unit, ToDoubleFunction<Observation> figure) {
        List<Point> points = new ArrayList<>();
        for (Observation second : seconds) {
            add(points, second, figure.applyAsDouble(second));
        }
        return new Series(name, unit, points);
    }

    /** The growth of a counter per second. */
    Series rate(String name, String unit, ToDoubleFunction<Observation> counter) {
        List<Point> points = new ArrayList<>();
        for (int i = 1; i < seconds.size(); i++) {
            double elapsed = (at(seconds.get(i)) - at(seconds.get(i - 1))) / 1e3;
            double grown = grown(i, counter);
            if (elapsed > 0 && grown >= 0) {
                add(points, seconds.get(i), grown / elapsed);
            }
        }
        return new Series(name, unit, points);
    }

    /** The growth of one counter divided by that of another, times {@code factor}. */
    Series ratio(
            String name,
            String unit,
            double factor,
            ToDoubleFunction<Observation> part,
            ToDoubleFunction<Observation> whole) {
        List<Point> points = new ArrayList<>();
        for (int i = 1; i < seconds.size(); i++) {
            double all = grown(i, whole);
            if (all > 0) {
                add(points, seconds.get(i), factor * Math.max(0, grown(i, part)) / all);
            }
        }
        return new Series(name, unit, points);
    }

    private double grown(int i, ToDoubleFunction<Observation> counter) {
        return counter.applyAsDouble(seconds.get(i)) - counter.applyAsDouble(seconds.get(i - 1));
    }

    private void add(List<Point> points, Observation second, double value) {
        if (Double.isFinite(value)) {
            points.add(new Point((at(second) - begin) / 1e3, value));
        }
    }

    private static long at(Observation second) {
        return second.at().toEpochMilli();
    }
}
