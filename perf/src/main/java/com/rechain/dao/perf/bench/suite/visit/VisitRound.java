package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.measure.CpuTime;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The results of one load of visits.
 *
 * @param cpu CPU time, excluding the JIT compilers
 */
record VisitRound(MeasuredLoad load, VisitStatistics outcomes, CpuTime cpu) {
    double millisPerPage() {
        return cpu.microsPer(load.result().sent()) / 1e3;
    }

    double percentBusy() {
        return 100 * load.busyShare();
    }

    void print() {
        System.out.printf(
                Locale.ROOT,
                "      %.0f %% busy; p95 %s ms; %.1f ms a page: %s%s%n",
                percentBusy(),
                outcomes.p95().entrySet().stream()
                        .map(step -> step.getKey() + " " + Math.round(step.getValue()))
                        .collect(Collectors.joining(", ")),
                millisPerPage(),
                cpu.breakdown(1e6 * Math.max(1, load.result().sent())),
                outcomes.errorSummary());
    }
}
