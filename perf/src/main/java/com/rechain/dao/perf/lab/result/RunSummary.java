package com.rechain.dao.perf.lab.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.rechain.dao.perf.check.reconcile.Reconciliation;
import com.rechain.dao.perf.compare.ComparedFigure;
import com.rechain.dao.perf.compare.Comparison;
import com.rechain.dao.perf.compare.Difference;
import com.rechain.dao.perf.request.RequestLine;
import com.rechain.dao.perf.scenario.LoadCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code run.json}: the description and results of a run. It is written last: a folder without it
 * contains no finished run.
 *
 * @param format version of the folder's format, 1
 * @param begin when the first request was sent, in epoch milliseconds
 * @param judged whether latency and resource limits can fail the run
 * @param passed whether the run is valid, all writes are reconciled and, if it is judged, no limit
 *     is exceeded
 * @param reasons why it did not pass, each a sentence
 */
public record RunSummary(
        int format,
        String run,
        String commit,
        Machine machine,
        String tool,
        LoadCase cell,
        String startedAt,
        long begin,
        boolean judged,
        @JsonProperty(required = true) Sending sending,
        @JsonProperty(required = true) Answers answers,
        List<Verdict> verdicts,
        BusiestResource bottleneck,
        Reconciliation reconciliation,
        List<RequestLine> slowest,
        List<Map<String, Object>> statements,
        boolean passed,
        List<String> reasons) {

    /** The machine that the test ran on. */
    public record Machine(int processors, long memoryBytes, String system, String java) {}

    /**
     * The requests that were due and sent.
     *
     * @param counts whether the run is valid: at least 99 % were sent in time and none was dropped
     */
    public record Sending(
            double intended, long sent, long dropped, double seconds, boolean counts) {}

    /** Statistics of the responses. Latencies cover successful requests of the main step. */
    public record Answers(
            long requests,
            Map<Integer, Long> statuses,
            long errors,
            long turnedAway,
            double goodPerSecond,
            double p50Millis,
            double p95Millis,
            double p99Millis,
            double maxMillis) {
        /** Throughput, median and 99th percentile, in a new mutable map. */
        public Map<ComparedFigure, Double> figures() {
            Map<ComparedFigure, Double> figures = new TreeMap<>();
            figures.put(ComparedFigure.THROUGHPUT, goodPerSecond);
            figures.put(ComparedFigure.P50, p50Millis);
            figures.put(ComparedFigure.P99, p99Millis);
            return figures;
        }
    }

    /** Compares this run with an earlier one of the same test. */
    public Comparison comparedWith(RunSummary earlier) {
        Map<ComparedFigure, Double> before = earlier.figures();
        List<Difference> lines = new ArrayList<>();
        figures()
                .forEach((figure, now) ->
                        lines.add(
                                Difference.ofRuns(figure, before.getOrDefault(figure, 0.0), now)));
        return new Comparison(lines);
    }

    private Map<ComparedFigure, Double> figures() {
        Map<ComparedFigure, Double> figures = answers.figures();
        figures.put(new ComparedFigure("p95", "ms", false), answers.p95Millis());
        figures.put(new ComparedFigure("errors", "", false), (double) answers.errors());
        figures.put(
                new ComparedFigure("processors busy", "%", false),
                verdicts.stream()
                        .filter(verdict -> verdict.name().equals("cpuPercent"))
                        .mapToDouble(Verdict::measured)
                        .sum());
        return figures;
    }
}
