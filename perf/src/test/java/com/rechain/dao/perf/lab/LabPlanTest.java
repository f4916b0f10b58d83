package com.rechain.dao.perf.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.lab.LabPlan.Step;
import com.rechain.dao.perf.lab.tool.LoadTool;
import com.rechain.dao.perf.lab.tool.LoadTools;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scale;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.Scenarios;
import com.rechain.dao.perf.scenario.TestType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LabPlanTest {
    private final List<LoadTool> tools = new LoadTools(Path.of(".."), Map.of()).all();
    private LoadCase registration;
    private LoadCase voting;

    @BeforeEach
    void twoCells() {
        Scenarios scenarios = Scenarios.read(Path.of("scenarios.yaml"));
        registration = scenarios.loadCase(TestType.BASELINE, Scenario.REGISTRATION, Scale.CI);
        voting = scenarios.loadCase(TestType.BASELINE, Scenario.VOTING, Scale.CI);
    }

    @Test
    void onlyK6RunsVisits() {
        LoadCase visits =
                Scenarios.read(Path.of("scenarios.yaml"))
                        .loadCase(TestType.BASELINE, Scenario.VISITS, Scale.CI);

        assertThat(LabPlan.full(List.of(visits), tools).steps())
                .containsExactly(new Step(visits, tools.getFirst()));
        assertThatThrownBy(() -> LabPlan.full(List.of(visits), tools.subList(1, 3)))
                .hasMessage("Only k6 runs the scenario visits.");
    }

    @Test
    void byDefaultEveryToolRunsEveryTest() {
        LabPlan plan = LabPlan.full(List.of(registration, voting), tools);

        assertThat(plan.steps()).hasSize(6).doesNotHaveDuplicates();
        assertThat(plan.loadCases()).containsExactly(registration, voting);
    }

    @Test
    void inASampleTheOtherToolsRunOneVotingTest() {
        LabPlan plan = LabPlan.sample(List.of(registration, voting), tools);

        assertThat(plan.steps())
                .containsExactly(
                        new Step(registration, tools.get(0)),
                        new Step(voting, tools.get(0)),
                        new Step(voting, tools.get(1)),
                        new Step(voting, tools.get(2)));
    }
}
