package com.rechain.dao.perf.lab;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.lab.community.LabCommunity;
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
import java.util.function.ToIntFunction;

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
    private final List<LoadCase> loadCases;
    private final String prefix =
            "lab-" + Long.toString(Instant.now().getEpochSecond(), Character.MAX_RADIX);
    private int runs;

    Lab(Path root, Scenarios scenarios, LabPlan plan) {
        this.root = root;
        this.scenarios = scenarios;
        this.plan = plan;
        this.loadCases = plan.loadCases();
    }

    /** Runs all tests; true if all passed. */
    boolean run(String url) throws IOException, SQLException, InterruptedException {
        List<RunSummary> summaries = new ArrayList<>();
        Path results = root.resolve("perf").resolve("results");
        try (TemporaryFolder jobs = jobs();
                Platform platform = Platforms.open(root, url, this::adapted)) {
            for (LoadCase loadCase : loadCases) {
                RequiredRows.require(platform, loadCase);
            }
            LabCommunity community =
                    LabCommunity.create(
                            platform.anonymous().withAttempts(5),
                            prefix,
                            maxOf(RequiredData::voters));
            List<UUID> shared = openSharedProposals(community);
            if (url.isEmpty()) {
                warmUp(platform, community, shared, jobs.path());
            }
            for (LabPlan.Step step : plan.steps()) {
                RunSummary summary =
                        run(
                                platform,
                                community,
                                shared,
                                step.loadCase(),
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
        return loadCases.stream().allMatch(loadCase -> loadCase.scale() == Scale.CI)
                ? usual.forShortRun()
                : usual;
    }

    private RunSummary run(
            Platform platform,
            LabCommunity community,
            List<UUID> shared,
            LoadCase loadCase,
            LoadTool tool,
            Path jobs,
            Path results)
            throws IOException, SQLException, InterruptedException {
        List<UUID> proposals = prepareProposals(community, shared, loadCase);
        String name =
                "lab-%s-%s-%s-%s-%s"
                        .formatted(
                                STAMP.format(Instant.now()),
                                tool.name(),
                                loadCase.type().text(),
                                loadCase.scenario().text(),
                                loadCase.scale().text());
        RunFolder folder = new RunFolder(results.resolve(name));
        LoadJob job =
                LoadCaseRun.jobFor(
                        platform,
                        scenarios,
                        loadCase,
                        community,
                        proposals,
                        "%s-%02d".formatted(prefix, runs++),
                        jobs.resolve(name));
        return new LoadCaseRun(platform, scenarios, tool, loadCase, job, folder).run();
    }

    /**
     * Runs one test of each scenario and ignores its result, so that the JIT compiles the newly
     * started services.
     */
    private void warmUp(Platform platform, LabCommunity community, List<UUID> shared, Path jobs)
            throws IOException, SQLException, InterruptedException {
        for (LoadCase loadCase : toWarmUp(loadCases)) {
            System.out.printf("Warming up: %s%n", loadCase.scenario().text());
            LoadTool first = plan.steps().getFirst().tool();
            run(platform, community, shared, loadCase, first, jobs, jobs.resolve("results"));
        }
    }

    /** The first test of each scenario. Skips CI scale, which must be fast and ignores times. */
    static List<LoadCase> toWarmUp(List<LoadCase> cells) {
        Map<Scenario, LoadCase> first = new EnumMap<>(Scenario.class);
        cells.stream()
                .filter(loadCase -> loadCase.scale() != Scale.CI)
                .forEach(loadCase -> first.putIfAbsent(loadCase.scenario(), loadCase));
        return List.copyOf(first.values());
    }

    private TemporaryFolder jobs() {
        String name = "lab-jobs-" + ProcessHandle.current().pid();
        return new TemporaryFolder(root.resolve(".dao").resolve(name));
    }

    /** Tests with ballots need new proposals without votes; other tests share the same ones. */
    private List<UUID> prepareProposals(
            LabCommunity community, List<UUID> shared, LoadCase loadCase) {
        RequiredData data = loadCase.data();
        if (!loadCase.scenario().castsBallots()) {
            return shared.subList(0, data.proposals());
        }
        if (data.priorVotes() > 0) {
            community.castPriorVotes(data.priorVotes(), data.voters());
        }
        return community.openProposals(data.proposals(), "For votes");
    }

    private List<UUID> openSharedProposals(LabCommunity community) {
        int most =
                loadCases.stream()
                        .filter(loadCase -> !loadCase.scenario().castsBallots())
                        .mapToInt(loadCase -> loadCase.data().proposals())
                        .max()
                        .orElse(0);
        System.out.printf(
                "Prepared %d members; opening %d proposals to read%n",
                maxOf(RequiredData::voters), most);
        return community.openProposals(most, "For reads");
    }

    private int maxOf(ToIntFunction<RequiredData> size) {
        return loadCases.stream()
                .mapToInt(loadCase -> size.applyAsInt(loadCase.data()))
                .max()
                .orElse(0);
    }
}
