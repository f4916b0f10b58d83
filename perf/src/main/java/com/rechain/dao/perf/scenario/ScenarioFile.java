package com.rechain.dao.perf.scenario;

import com.rechain.dao.perf.scenario.Scenarios.Bands;
import java.util.List;
import java.util.Map;

/** The structure of {@code perf/scenarios.yaml}. */
record ScenarioFile(
        int version,
        Bands bands,
        Map<Scale, ScaleSettings> scales,
        Map<TestType, Map<Scale, List<RelativePhase>>> shapes,
        ReadMix reading,
        Map<Scenario, Map<TestType, Entry>> cells) {

    /** Whether latency and resource limits can fail a run at a scale. */
    record ScaleSettings(boolean judged) {}

    /** A phase with rates as multiples of a test's rate. */
    record RelativePhase(int seconds, double from, double to) {
        Phase of(int rate) {
            return new Phase(seconds, times(rate, from), times(rate, to));
        }

        private static int times(int rate, double multiple) {
            return Math.max(1, (int) Math.round(rate * multiple));
        }
    }

    /** A test at all scales. */
    record Entry(Map<Scale, Integer> rate, Map<Scale, RequiredData> data, Goals goals) {}
}
