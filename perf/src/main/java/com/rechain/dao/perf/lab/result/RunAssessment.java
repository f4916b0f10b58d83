package com.rechain.dao.perf.lab.result;

import com.rechain.dao.perf.scenario.Band;
import com.rechain.dao.perf.scenario.Goals;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scenarios.Bands;
import com.rechain.dao.perf.scenario.TestType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares the figures of a run with the limits for all load tests and with the goals of its test.
 * Both are in {@code perf/scenarios.yaml}.
 */
public record RunAssessment(LoadCase loadCase, Bands bands) {

    /** All verdicts: first for the common limits, then for the goals of this test. */
    public List<Verdict> verdicts(RequestCounts load, ResourceSeries resources) {
        List<Verdict> verdicts = new ArrayList<>();
        double p95 = mainStepMillis(load, 95);
        verdicts.add(
                Verdict.band(
                        "p95 latency",
                        "ms",
                        p95,
                        required(bands.latency().get(loadCase.scenario()))));
        verdicts.add(resource("errorPercent", "%", errorPercent(load)));
        addMeanVerdict(verdicts, "cpuPercent", resources.cpuPercent());
        addMeanVerdict(verdicts, "memoryPercent", resources.memoryPercent());
        addMeanVerdict(verdicts, "diskPercent", resources.diskPercent());
        addMeanVerdict(verdicts, "networkPercent", resources.networkPercent());
        verdicts.add(
                resource(
                        "databaseConnections",
                        "",
                        withinRun(resources.databaseConnections()).max()));
        addMeanVerdict(verdicts, "cacheMissPercent", resources.cacheMissPercent());
        addGoalVerdicts(verdicts, load, resources);
        return verdicts;
    }

    /** Failed requests in percent. In stress and spike tests, 429 and 503 are correct responses. */
    double errorPercent(RequestCounts load) {
        long all = load.count(_ -> true);
        return all == 0 ? 100 : 100.0 * errors(load) / all;
    }

    public long errors(RequestCounts load) {
        return load.count(slot ->
                !RequestCounts.isSuccess(slot)
                        && !(loadCase.type().mayBeRefused()
                                && RequestCounts.isOverloadRefusal(slot)));
    }

    private void addGoalVerdicts(
            List<Verdict> verdicts, RequestCounts load, ResourceSeries resources) {
        Goals goals = loadCase.goals();
        RunCurve curve = new RunCurve(loadCase, load);
        Double p99 = goals.p99Millis();
        if (p99 != null) {
            verdicts.add(Verdict.atMost("p99 latency", "ms", mainStepMillis(load, 99), p99));
        }
        Double knee = goals.kneePerSecond();
        if (knee != null) {
            verdicts.add(Verdict.atLeast("knee", "/s", curve.knee(), knee));
        }
        Double goodput = goals.goodputPercent();
        if (goodput != null) {
            String name = "throughput at the highest rate, of the knee";
            verdicts.add(Verdict.atLeast(name, "%", curve.goodputPercent(), goodput));
        }
        Double recovery = goals.recoverySeconds();
        if (recovery != null && loadCase.type() == TestType.SPIKE) {
            int never = Math.max(1, load.seconds() - loadCase.peakEnd());
            int after = curve.recoverySeconds().orElse(never);
            verdicts.add(Verdict.atMost("recovery", "s", after, recovery));
        }
        Double hits = goals.hitPercent();
        if (hits != null) {
            double hit = 100 - withinRun(resources.cacheMissPercent()).mean();
            verdicts.add(Verdict.atLeast("cache hits", "%", hit, hits));
        }
    }

    private void addMeanVerdict(List<Verdict> verdicts, String name, Series series) {
        Series run = withinRun(series);
        if (!run.isEmpty()) {
            verdicts.add(resource(name, "%", run.mean()));
        }
    }

    private Series withinRun(Series series) {
        return series.within(0, loadCase.seconds() + 1.0);
    }

    private Verdict resource(String name, String unit, double measured) {
        return Verdict.band(name, unit, measured, required(bands.resources().get(name)));
    }

    private double mainStepMillis(RequestCounts load, double percent) {
        return load.latency(slot -> loadCase.scenario().isMainStep(slot.step()))
                        .getValueAtPercentile(percent)
                / 1e3;
    }

    private static Band required(@Nullable Band band) {
        if (band == null) {
            throw new IllegalStateException("the schema allowed a missing limit");
        }
        return band;
    }
}
