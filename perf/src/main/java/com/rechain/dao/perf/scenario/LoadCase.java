package com.rechain.dao.perf.scenario;

import java.util.List;

/** One load test: a scenario with a type of load, at a scale. Also called a "cell". */
public record LoadCase(
        TestType type,
        Scenario scenario,
        Scale scale,
        List<Phase> phases,
        RequiredData data,
        Goals goals) {
    public LoadCase {
        phases = List.copyOf(phases);
    }

    /** The name, such as {@code spike/voting}. */
    public String name() {
        return type.text() + "/" + scenario.text();
    }

    public int seconds() {
        return phases.stream().mapToInt(Phase::seconds).sum();
    }

    /** The planned number of requests of the scenario's main step in the whole test. */
    public double intended() {
        return phases.stream().mapToDouble(Phase::intended).sum();
    }

    /** The planned number of main-step requests in one second, counted from 0. */
    public double intendedIn(int second) {
        double due = 0;
        double begin = second;
        for (Phase phase : phases) {
            due += phase.intended(begin, begin + 1);
            begin -= phase.seconds();
        }
        return due;
    }

    public int peakRate() {
        return phases.stream()
                .mapToInt(phase -> Math.max(phase.from(), phase.to()))
                .max()
                .orElse(0);
    }

    /** The end of the last phase that reaches the highest rate, in seconds from the start. */
    public int peakEnd() {
        int elapsed = 0;
        int end = 0;
        for (Phase phase : phases) {
            elapsed += phase.seconds();
            if (phase.to() == peakRate()) {
                end = elapsed;
            }
        }
        return end;
    }
}
