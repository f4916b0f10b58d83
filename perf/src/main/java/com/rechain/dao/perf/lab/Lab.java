package com.rechain.dao.perf.lab;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.lab.community.Community;
import com.rechain.dao.perf.lab.community.RequiredRows;
import com.rechain.dao.perf.lab.result.RunFolder;
import com.rechain.dao.perf.lab.result.RunSummary;
import com.rechain.dao.perf.lab.tool.LoadJob;
import com.rechain.dao.perf.lab.tool.LoadTool;
import com.rechain.dao.perf.platform.Platform;
import com.rechain.dao.perf.platform.Platforms;
import com.rechain.dao.perf.platform.TemporaryFolder;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.RequiredData;
import com.rechain.dao.perf.scenario.Scale;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * One call of {@code ./dao perf run}: prepares a platform and its data, then runs each test with
 * each tool.
 */
final class Lab {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path root;
    private final Scenarios scenarios;
    private final LabPlan plan;
    private final List<LoadCase> cells;
    private final String prefix =
            "lab-" + Long.toString(Instant.now().getEpochSecond(), Character.MAX_RADIX);
    private int runs;

    Lab(Path root, Scenarios scenarios, LabPlan plan) {
        this.root = root;
        this.scenarios = scenarios;
        this.plan = plan;
        this.cells = plan.cells();
    }

    /** Runs all tests; true if all passed. */
    boolean run(String url) throws IOException, SQLException, InterruptedException {
        List<RunSummary> summaries = new ArrayList<>();
        Path results = root.resolve("perf").resolve("results");
        try (TemporaryFolder jobs = jobs();
                Platform platform = Platforms.open(root, url, this::adapted)) {
            for (LoadCase cell : cells) {
                RequiredRows.require(platform, cell);
            }
            Community community =
                    Community.create(
                            platform.anonymous().withAttempts(5),
                            prefix,
                            most(RequiredData::voters));
            List<UUID> shared = shared(community);
            if (url.isEmpty()) {
                warmUp(platform, community, shared, jobs.path());
            }
            for (LabPlan.Step step : plan.steps()) {
                RunSummary summary =
                        run(
                                platform,
                                community,
                                shared,
                                step.cell(),
                                step.tool(),
                                jobs.path(),
                                results);
                System.out.println(RunTable.line(summary));
                summaries.add(summary);
            }
        }
        System.out.println();
        System.out.println(RunTable.of(summaries));
        return summaries.stream().allMatch(RunSummary::passed);
    }

    /** Uses the settings for short runs if all tests have CI scale, where times are not judged. */
    private FleetSettings adapted(FleetSettings usual) {
        return cells.stream().allMatch(cell -> cell.scale() == Scale.CI)
                ? usual.forShortRun()
                : usual;
    }

    private RunSummary run(
            Platform platform,
            Community community,
            List<UUID> shared,
            LoadCase cell,
            LoadTool tool,
            Path jobs,
            Path results)
            throws IOException, SQLException, InterruptedException {
        List<UUID> proposals = proposals(community, shared, cell);
        String name =
                "lab-%s-%s-%s-%s-%s"
                        .formatted(
                                STAMP.format(Instant.now()),
                                tool.name(),
                                cell.type().text(),
                                cell.scenario().text(),
                                cell.scale().text());
        RunFolder folder = new RunFolder(results.resolve(name));
        LoadJob job =
                LoadCaseRun.jobFor(
                        platform,
                        scenarios,
                        cell,
                        community,
                        proposals,
                        "%s-%02d".formatted(prefix, runs++),
                        jobs.resolve(name));
        return new LoadCaseRun(platform, scenarios, tool, cell, job, folder).run();
    }

    /**
     * Runs one test of each scenario and ignores its result, so that the JIT compiles the newly
     * started services.
     */
    private void warmUp(Platform platform, Community community, List<UUID> shared, Path jobs)
            throws IOException, SQLException, InterruptedException {
        for (LoadCase cell : toWarmUp(cells)) {
            System.out.printf("Warming up: %s%n", cell.scenario().text());
            LoadTool first = plan.steps().getFirst().tool();
            run(platform, community, shared, cell, first, jobs, jobs.resolve("results"));
        }
    }

    /** The first test of each scenario. Skips CI scale, which must be fast and ignores times. */
    static List<LoadCase> toWarmUp(List<LoadCase> cells) {
        Map<Scenario, LoadCase> first = new EnumMap<>(Scenario.class);
        cells.stream()
                .filter(cell -> cell.scale() != Scale.CI)
                .forEach(cell -> first.putIfAbsent(cell.scenario(), cell));
        return List.copyOf(first.values());
    }

    private TemporaryFolder jobs() {
        String name = "lab-jobs-" + ProcessHandle.current().pid();
        return new TemporaryFolder(root.resolve(".dao").resolve(name));
    }

    /** Tests with ballots need new proposals without votes; other tests share the same ones. */
    private List<UUID> proposals(Community community, List<UUID> shared, LoadCase cell) {
        RequiredData data = cell.data();
        if (!cell.scenario().votes()) {
            return shared.subList(0, data.proposals());
        }
        if (data.priorVotes() > 0) {
            community.castPriorVotes(data.priorVotes(), data.voters());
        }
        return community.openProposals(data.proposals(), "For votes");
    }

    private List<UUID> shared(Community community) {
        int most =
                cells.stream()
                        .filter(cell -> !cell.scenario().votes())
                        .mapToInt(cell -> cell.data().proposals())
                        .max()
                        .orElse(0);
        System.out.printf(
                "Prepared %d members; opening %d proposals to read%n",
                most(RequiredData::voters), most);
        return community.openProposals(most, "For reads");
    }

    private int most(java.util.function.ToIntFunction<RequiredData> size) {
        return cells.stream().mapToInt(cell -> size.applyAsInt(cell.data())).max().orElse(0);
    }
}
