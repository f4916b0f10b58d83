package com.rechain.dao.perf.lab.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.request.RecordedRequests.Slot;
import com.rechain.dao.perf.scenario.Band;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scale;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.Scenarios;
import com.rechain.dao.perf.scenario.TestType;
import java.nio.file.Path;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class RunAssessmentTest {
    private final Scenarios scenarios = Scenarios.read(Path.of("scenarios.yaml"));
    private final TreeMap<Slot, Histogram> slots = new TreeMap<>();

    @Test
    void figuresAreRatedByTheLimits() {
        Band band = new Band(400, 800, 1600);

        assertThat(band.rangeOf(400)).isEqualTo(Band.LimitRange.TARGET);
        assertThat(band.rangeOf(500)).isEqualTo(Band.LimitRange.ABOVE_TARGET);
        assertThat(band.rangeOf(801)).isEqualTo(Band.LimitRange.WARNING);
        assertThat(band.rangeOf(1601)).isEqualTo(Band.LimitRange.CRITICAL);
    }

    @Test
    void refusedRequestsAreErrorsAtTheExpectedRateOnly() {
        answered(0, 503, 10);
        answered(0, 201, 990);

        assertThat(errors(TestType.BASELINE)).isEqualTo(10);
        assertThat(errors(TestType.STRESS)).isZero();
    }

    @Test
    void anInternalErrorIsAlwaysAnError() {
        answered(0, 500, 1);

        assertThat(errors(TestType.STRESS)).isEqualTo(1);
    }

    @Test
    void theKneeIsTheHighestRateThatWasAnswered() {
        LoadCase cell = scenarios.loadCase(TestType.STRESS, Scenario.VOTING, Scale.LOCAL);
        for (int second = 0; second < cell.seconds(); second++) {
            answered(second, 201, (int) Math.min(250, Math.round(cell.intendedIn(second))));
        }
        RunCurve course = new RunCurve(cell, new RequestCounts(Scenario.VOTING, slots));

        assertThat(course.knee()).isBetween(240.0, 260.0);
        assertThat(course.goodputPercent()).isBetween(97.0, 103.0);
    }

    @Test
    void recoveryEndsWhenTheLatencyIsNormal() {
        LoadCase cell = scenarios.loadCase(TestType.SPIKE, Scenario.VOTING, Scale.LOCAL);
        for (int second = 0; second < cell.seconds(); second++) {
            answered(second, 201, 10, second >= 10 && second < 24 ? 900_000 : 5_000);
        }
        RunCurve course = new RunCurve(cell, new RequestCounts(Scenario.VOTING, slots));

        assertThat(cell.peakEnd()).isEqualTo(21);
        assertThat(course.recoverySeconds()).hasValue(3);
    }

    private long errors(TestType type) {
        LoadCase cell = scenarios.loadCase(type, Scenario.VOTING, Scale.LOCAL);
        return new RunAssessment(cell, scenarios.bands())
                .errors(new RequestCounts(Scenario.VOTING, slots));
    }

    private void answered(int second, int status, int count) {
        answered(second, status, count, 5_000);
    }

    private void answered(int second, int status, int count, long micros) {
        slots.computeIfAbsent(new Slot(second, "vote", status), _ -> new Histogram(2))
                .recordValueWithCount(micros, count);
    }
}
