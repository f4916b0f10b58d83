package com.rechain.dao.perf.lab;

import com.rechain.dao.perf.check.reconcile.DatabaseStoredWrites;
import com.rechain.dao.perf.check.reconcile.EventLog;
import com.rechain.dao.perf.check.reconcile.Reconciler;
import com.rechain.dao.perf.check.reconcile.Reconciliation;
import com.rechain.dao.perf.lab.community.LabCommunity;
import com.rechain.dao.perf.lab.community.Pictures;
import com.rechain.dao.perf.lab.result.RunFolder;
import com.rechain.dao.perf.lab.result.RunSummary;
import com.rechain.dao.perf.lab.tool.LoadJob;
import com.rechain.dao.perf.lab.tool.LoadTool;
import com.rechain.dao.perf.observe.Observer;
import com.rechain.dao.perf.observe.StatementDigests;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.Platform;
import com.rechain.dao.perf.request.RecordedRequests;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Runs one test with one tool: load, observation, reconciliation, and the files of the run. */
record LoadCaseRun(
        Platform platform,
        Scenarios scenarios,
        LoadTool tool,
        LoadCase loadCase,
        LoadJob job,
        RunFolder folder) {
    private static final long TOOL_START_SECONDS = 60;

    static LoadJob jobFor(
            Platform platform,
            Scenarios scenarios,
            LoadCase cell,
            LabCommunity community,
            List<UUID> proposals,
            String prefix,
            Path folder)
            throws IOException {
        String address = platform.gateway().toString();
        return new LoadJob(
                address.endsWith("/") ? address.substring(0, address.length() - 1) : address,
                prefix,
                cell.type().text(),
                cell.scenario().text(),
                cell.scale().text(),
                cell.phases(),
                LoadJob.callers(cell),
                scenarios.reading(),
                cell.scenario() == Scenario.UPLOAD
                        ? community.createAnotherSpace(prefix, cell.data().voters())
                        : community.space(),
                LoadTestSpace.PASSWORD,
                community.voters(cell.data().voters()),
                proposals,
                new Pictures(folder.resolveSibling("pictures")).files(cell.data().picture()),
                cell.scenario() == Scenario.VISITS
                        ? community.prepareVisits(prefix, cell.data().voters())
                        : null,
                folder);
    }

    /**
     * Runs the test.
     *
     * @throws IOException when the tool or a server cannot be reached
     */
    RunSummary run() throws IOException, SQLException, InterruptedException {
        Files.createDirectories(folder.path());
        job.write();
        Instant started = Instant.now();
        EventLog log = EventLog.fromNow(platform.kafka());
        List<Map<String, Object>> statements;
        try (Observer observer = Observer.start(platform, folder.path());
                Connection primary = platform.primary()) {
            load(observer);
            statements = StatementDigests.mostExpensive(primary);
        }
        RecordedRequests requests = RecordedRequests.read(job.log());
        folder.write(requests);
        Reconciliation reconciliation = reconcile(log, requests);
        folder.write(reconciliation);
        RunSummarizer summing = new RunSummarizer(scenarios, loadCase, folder);
        RunSummary summary =
                summing.summarize(
                        tool.name(),
                        started,
                        requests,
                        tool.dropped(job, folder.toolOutput()),
                        reconciliation,
                        statements);
        folder.write(summary);
        return summary;
    }

    private void load(Observer observer) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(tool.command(job))
                        .directory(job.folder().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.toolOutput().toFile());
        builder.environment().putAll(tool.environment(job));
        Process process = builder.start();
        observer.watch(tool.name(), process.pid());
        if (!process.waitFor(loadCase.seconds() + TOOL_START_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    private Reconciliation reconcile(EventLog log, RecordedRequests requests) throws SQLException {
        try (Connection primary = platform.primary()) {
            return new Reconciler(new DatabaseStoredWrites(primary), log.awaitAllEvents(primary))
                    .compare(
                            loadCase.scenario(),
                            job.prefix(),
                            job.space().toString(),
                            job.proposals().stream().map(UUID::toString).toList(),
                            requests.writes());
        }
    }
}
