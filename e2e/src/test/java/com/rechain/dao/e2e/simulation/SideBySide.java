package com.rechain.dao.e2e.simulation;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Runs work that mostly waits. */
final class SideBySide {
    private SideBySide() {}

    /** The results in the order of {@code inputs}. An exception of one is thrown as it is. */
    static <T, R> List<R> map(List<T> inputs, int atOnce, Function<T, R> work) {
        return inputs.stream().gather(Gatherers.mapConcurrent(atOnce, work)).toList();
    }
}
