package com.rechain.dao.perf.lab;

import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.lab.tool.LoadTool;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** The tests of one call and the tools that run them, in order. */
record LabPlan(List<Step> steps) {
    /** Drops the steps whose tool has no script for the scenario. */
    LabPlan {
        steps =
                steps.stream()
                        .filter(step -> step.tool().runs(step.loadCase().scenario()))
                        .toList();
        if (steps.isEmpty()) {
            throw new UsageException("Only k6 runs the scenario visits.");
        }
    }

    /** One test with one tool. */
    record Step(LoadCase loadCase, LoadTool tool) {}

    static LabPlan full(List<LoadCase> cells, List<LoadTool> tools) {
        List<Step> steps = new ArrayList<>();
        cells.forEach(cell -> tools.forEach(tool -> steps.add(new Step(cell, tool))));
        return new LabPlan(steps);
    }

    /**
     * Every test with the first tool. Each other tool runs the first voting test, or the first test
     * if there is none.
     */
    static LabPlan sample(List<LoadCase> cells, List<LoadTool> tools) {
        LoadCase shared =
                cells.stream()
                        .filter(cell -> cell.scenario() == Scenario.VOTING)
                        .findFirst()
                        .orElseGet(cells::getFirst);
        List<Step> steps = new ArrayList<>();
        cells.forEach(cell -> steps.add(new Step(cell, tools.getFirst())));
        tools.stream().skip(1).forEach(tool -> steps.add(new Step(shared, tool)));
        return new LabPlan(steps);
    }

    List<LoadCase> loadCases() {
        return steps.stream().map(Step::loadCase).distinct().toList();
    }
}
