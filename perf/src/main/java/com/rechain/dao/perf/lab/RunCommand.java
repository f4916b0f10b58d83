package com.rechain.dao.perf.lab;

import com.rechain.dao.perf.cli.CommandLineNames;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.lab.tool.LoadTool;
import com.rechain.dao.perf.lab.tool.LoadTools;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scale;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.Scenarios;
import com.rechain.dao.perf.scenario.TestType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dao perf run}: runs load tests with one or all tools. */
@Command(name = "run", description = "Runs load tests, and checks that no write was lost.")
public final class RunCommand implements PerfCommand {
    private static final String ALL = "all";

    @Option(names = "--tool", paramLabel = "k6|artillery|jmeter|all")
    private String toolName = ALL;

    @Option(names = "--type", paramLabel = "baseline|stress|spike|volume|all")
    private String typeName = ALL;

    @Option(
            names = "--scenario",
            paramLabel = "registration|proposal|voting|retrieval|upload|visits|all")
    private String scenarioName = ALL;

    @Option(names = "--scale", paramLabel = "ci|local|full")
    private String scaleName = "ci";

    @Option(names = "--url", description = "A running platform, instead of a temporary one.")
    private String url = "";

    @Option(names = "--installed-only", description = "Skips tools that are not installed.")
    private boolean installedOnly;

    @Option(names = "--sample", description = "The first tool runs every test, each other one.")
    private boolean sample;

    @Override
    public int run(Path root) throws Exception {
        Scenarios scenarios = Scenarios.read(root.resolve("perf").resolve("scenarios.yaml"));
        List<LoadCase> loadCases = new ArrayList<>();
        for (TestType type : types()) {
            for (Scenario scenario : scenarios()) {
                loadCases.add(scenarios.loadCase(type, scenario, scale()));
            }
        }
        List<LoadTool> tools = usable(tools(new LoadTools(root, System.getenv())));
        LabPlan plan = sample ? LabPlan.sample(loadCases, tools) : LabPlan.full(loadCases, tools);
        return new Lab(root, scenarios, plan).run(url) ? 0 : 1;
    }

    List<LoadTool> tools(LoadTools known) {
        return oneOrAll("--tool", toolName, known.all(), LoadTool::name);
    }

    List<TestType> types() {
        return oneOrAll("--type", typeName, List.of(TestType.values()), TestType::text);
    }

    List<Scenario> scenarios() {
        return oneOrAll("--scenario", scenarioName, List.of(Scenario.values()), Scenario::text);
    }

    Scale scale() {
        return CommandLineNames.find("--scale", scaleName, List.of(Scale.values()), Scale::text);
    }

    private static <T> List<T> oneOrAll(
            String option, String name, List<T> all, Function<T, String> text) {
        return name.equals(ALL) ? all : List.of(CommandLineNames.find(option, name, all, text));
    }

    /** The installed tools. Throws for a missing one, unless {@code --installed-only} is set. */
    private List<LoadTool> usable(List<LoadTool> tools) {
        List<LoadTool> usable = new ArrayList<>();
        for (LoadTool tool : tools) {
            Optional<String> missing = tool.missing();
            if (missing.isEmpty()) {
                usable.add(tool);
            } else if (installedOnly) {
                System.out.println("Skipped: " + missing.get());
            } else {
                throw new UsageException(missing.get());
            }
        }
        if (usable.isEmpty()) {
            throw new UsageException("None of the load tools is installed.");
        }
        return usable;
    }
}
