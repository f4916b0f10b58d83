package com.rechain.dao.perf.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scale;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.Scenarios;
import com.rechain.dao.perf.scenario.TestType;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LabTest {
    private static final Scenarios SCENARIOS = Scenarios.read(Path.of("scenarios.yaml"));

    @Test
    void oneTestOfEachScenarioWarmsUp() {
        LoadCase first = cell(TestType.BASELINE, Scenario.VOTING, Scale.LOCAL);
        LoadCase second = cell(TestType.SPIKE, Scenario.VOTING, Scale.LOCAL);
        LoadCase other = cell(TestType.SPIKE, Scenario.PROPOSAL, Scale.LOCAL);

        assertThat(Lab.toWarmUp(List.of(first, second, other)))
                .containsExactlyInAnyOrder(first, other);
    }

    @Test
    void nothingWarmsUpAtTheScaleOfCi() {
        LoadCase cell = cell(TestType.BASELINE, Scenario.VOTING, Scale.CI);

        assertThat(Lab.toWarmUp(List.of(cell))).isEmpty();
    }

    private static LoadCase cell(TestType type, Scenario scenario, Scale scale) {
        return SCENARIOS.loadCase(type, scenario, scale);
    }
}
