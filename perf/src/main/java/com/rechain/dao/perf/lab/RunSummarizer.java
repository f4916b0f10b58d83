package com.rechain.dao.perf.lab;

import com.rechain.dao.perf.check.reconcile.Reconciliation;
import com.rechain.dao.perf.cli.GitRevision;
import com.rechain.dao.perf.lab.result.BusiestResource;
import com.rechain.dao.perf.lab.result.ObservedSeries;
import com.rechain.dao.perf.lab.result.RequestCounts;
import com.rechain.dao.perf.lab.result.ResourceSeries;
import com.rechain.dao.perf.lab.result.RunAssessment;
import com.rechain.dao.perf.lab.result.RunFolder;
import com.rechain.dao.perf.lab.result.RunSummary;
import com.rechain.dao.perf.lab.result.RunSummary.Answers;
import com.rechain.dao.perf.lab.result.RunSummary.Machine;
import com.rechain.dao.perf.lab.result.RunSummary.Sending;
import com.rechain.dao.perf.lab.result.Verdict;
import com.rechain.dao.perf.request.RecordedRequests;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Scenarios;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Computes the summary of a run from its recorded requests and metrics. */
record RunSummarizer(Scenarios scenarios, LoadCase loadCase, RunFolder folder) {
    private static final double MIN_SENT = 0.99;

    // Grace after a test's end for follow-up requests, such as publishing a draft.
    private static final double GRACE_SECONDS = 2;

    private static final int COMMIT_DIGITS = 12;

    RunSummary summarize(
            String tool,
            Instant started,
            RecordedRequests requests,
            long dropped,
            Reconciliation reconciliation,
            List<Map<String, Object>> statements)
            throws IOException {
        RequestCounts load = new RequestCounts(loadCase.scenario(), requests.slots());
        long begin = requests.isEmpty() ? started.toEpochMilli() : requests.begin();
        ResourceSeries resources = new ResourceSeries(ObservedSeries.read(folder.path(), begin));
        Sending sending = sending(load, requests, begin, dropped);
        RunAssessment judge = new RunAssessment(loadCase, scenarios.bands());
        List<Verdict> verdicts = judge.verdicts(load, resources);
        boolean judged = scenarios.judged(loadCase.scale());
        List<String> reasons = reasons(sending, verdicts, judged, reconciliation);
        return new RunSummary(
                1,
                folder.path().getFileName().toString(),
                GitRevision.of(Path.of(System.getProperty("dao.root", ".")), COMMIT_DIGITS),
                machine(),
                tool,
                loadCase,
                started.toString(),
                begin,
                judged,
                sending,
                answers(load, judge),
                verdicts,
                BusiestResource.of(loadCase, load, resources),
                reconciliation,
                requests.slowest(),
                statements,
                reasons.isEmpty(),
                reasons);
    }

    /** Checks that the load was sent as planned. Allows one missing request for rounding. */
    private Sending sending(
            RequestCounts load, RecordedRequests requests, long begin, long dropped) {
        double intended = loadCase.intended();
        double seconds = Math.max(0, requests.lastSent() - begin) / 1e3;
        boolean inTime = seconds <= loadCase.seconds() + GRACE_SECONDS;
        boolean counts = load.sent() >= MIN_SENT * intended - 1 && dropped == 0 && inTime;
        return new Sending(intended, load.sent(), dropped, seconds, counts);
    }

    private Answers answers(RequestCounts load, RunAssessment judge) {
        Histogram latency = load.latency(slot -> loadCase.scenario().isMainStep(slot.step()));
        long good =
                load.count(slot ->
                        RequestCounts.isSuccess(slot)
                                && loadCase.scenario().isMainStep(slot.step()));
        return new Answers(
                load.count(_ -> true),
                load.statuses(),
                judge.errors(load),
                load.count(RequestCounts::isOverloadRefusal),
                (double) good / loadCase.seconds(),
                latency.getValueAtPercentile(50) / 1e3,
                latency.getValueAtPercentile(95) / 1e3,
                latency.getValueAtPercentile(99) / 1e3,
                latency.getMaxValue() / 1e3);
    }

    private static List<String> reasons(
            Sending sending,
            List<Verdict> verdicts,
            boolean judged,
            Reconciliation reconciliation) {
        List<String> reasons = new ArrayList<>();
        if (!sending.counts()) {
            reasons.add(
                    ("The run is invalid: %d of %.0f requests were sent within %.1f s and %d were"
                                    + " dropped.")
                            .formatted(
                                    sending.sent(),
                                    sending.intended(),
                                    sending.seconds(),
                                    sending.dropped()));
        }
        if (!reconciliation.holds()) {
            reasons.add(
                    "%d mismatches between acknowledged and stored writes, such as: %s."
                            .formatted(
                                    reconciliation.mismatchCount(),
                                    reconciliation.mismatches().getFirst()));
        }
        for (Verdict verdict : verdicts) {
            boolean decides = judged || verdict.name().equals("errorPercent");
            if (decides && verdict.alarming()) {
                reasons.add(
                        "%s is %.2f %s: %s."
                                .formatted(
                                        verdict.name(),
                                        verdict.measured(),
                                        verdict.unit(),
                                        verdict.place()));
            }
        }
        return reasons;
    }

    private static Machine machine() {
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                memoryBytes(),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                System.getProperty("java.version"));
    }

    private static long memoryBytes() {
        return ((com.sun.management.OperatingSystemMXBean)
                        ManagementFactory.getOperatingSystemMXBean())
                .getTotalMemorySize();
    }
}
