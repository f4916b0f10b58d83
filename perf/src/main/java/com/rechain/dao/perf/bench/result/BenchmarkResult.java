package com.rechain.dao.perf.bench.result;

import java.util.List;

/**
 * The results of one benchmark.
 *
 * @param what description of the benchmark
 * @param peer the baseline that it was compared with; empty without one
 * @param how the method of measurement
 */
public record BenchmarkResult(
        String name,
        String what,
        String peer,
        String how,
        List<Figure> figures,
        List<String> notes) {

    public BenchmarkResult {
        figures = List.copyOf(figures);
        notes = List.copyOf(notes);
    }
}
