package com.rechain.dao.perf.diagnose.figure;

import com.rechain.dao.perf.observe.ObservationWindow;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** Combines the figures of all instances of a service. */
record ServiceFigures(ObservationWindow window, String service) {
    private static final double THIRD = 1 / 3.0;

    /** The growth of a counter, summed over all instances. */
    double sum(String name, String... labels) {
        return perInstance(instance -> window.delta(instance, name, labels)).sum();
    }

    /** The growth of a counter at the instance where it grew most. */
    double maxGrowth(String name) {
        return perInstance(instance -> window.delta(instance, name)).max().orElse(0);
    }

    /**
     * The rise of a gauge's minimum from the first third of the run to the last, at the instance
     * where it rose most. For a heap, that is the growth of the memory left after collections.
     */
    double rise(String name, String... labels) {
        ObservationWindow begin = window.first(THIRD);
        ObservationWindow end = window.last(THIRD);
        return perInstance(instance ->
                        end.min(instance, name, labels) - begin.min(instance, name, labels))
                .max()
                .orElse(0);
    }

    /** The highest value of a gauge. */
    double peak(String name, String... labels) {
        return perInstance(instance -> window.max(instance, name, labels)).max().orElse(0);
    }

    /** The average of a gauge. */
    double average(String name, String... labels) {
        return perInstance(instance -> window.mean(instance, name, labels)).average().orElse(0);
    }

    /** The mean of a timer or summary; 0 if nothing was recorded. */
    double mean(String name, String... labels) {
        double count = sum(name + "_count", labels);
        return count == 0 ? 0 : sum(name + "_sum", labels) / count;
    }

    private DoubleStream perInstance(ToDoubleFunction<String> figure) {
        return window.sources(service).stream().mapToDouble(figure);
    }
}
