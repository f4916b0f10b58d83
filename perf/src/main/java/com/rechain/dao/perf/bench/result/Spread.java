package com.rechain.dao.perf.bench.result;

import com.rechain.dao.perf.text.Numbers;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The range from the lowest to the highest of several figures. */
public record Spread(double lowest, double highest) {

    public static Optional<Spread> of(List<Double> figures) {
        return figures.isEmpty()
                ? Optional.empty()
                : Optional.of(new Spread(Collections.min(figures), Collections.max(figures)));
    }

    @Override
    public String toString() {
        return Numbers.text(lowest) + " - " + Numbers.text(highest);
    }
}
