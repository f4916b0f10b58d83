package com.rechain.dao.perf.compare;

import java.time.Instant;
import java.util.Map;

/** The times and figures of a run. */
public record MeasuredRun(Instant startedAt, Instant endedAt, Map<ComparedFigure, Double> figures) {
    public MeasuredRun {
        figures = Map.copyOf(figures);
    }
}
