package com.rechain.dao.perf.bench.suite.visit;

import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** The latencies of the steps of one load of visits, and its errors. */
final class VisitStatistics {
    static final String VOTE = "vote";
    static final int UNAVAILABLE = 503;

    private static final int TOO_MANY = 429;

    private final Map<String, Histogram> times = new TreeMap<>();
    private final Map<String, Integer> failedSteps = new TreeMap<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private final Map<String, Long> slowestRefusals = new TreeMap<>();
    private final Map<String, Integer> repeated = new TreeMap<>();
    private int otherErrors;

    /** Counts a step whose requests have all succeeded. */
    void served(String step, long nanos) {
        times.computeIfAbsent(step, _ -> new Histogram(3)).recordValue(nanos / 1_000);
    }

    /** Counts a step that a person gave up. */
    void failed(String step) {
        failedSteps.merge(step, 1, Integer::sum);
    }

    /** Counts a failed request; the status is 0 if there was no response. */
    void countError(int status, String route, long nanos) {
        errors.merge(status + " " + route, 1, Integer::sum);
        if (status == UNAVAILABLE || status == TOO_MANY) {
            slowestRefusals.merge(route, nanos / 1_000_000, Math::max);
        } else {
            otherErrors++;
        }
    }

    /** Counts a refused request that is sent again. */
    void repeated(String route) {
        repeated.merge(route, 1, Integer::sum);
    }

    int repetitions() {
        return repeated.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Describes errors, refusals and retries by route; empty if there were none. */
    String errorSummary() {
        return (errors.isEmpty() ? "" : "; errors " + errors)
                + (slowestRefusals.isEmpty()
                        ? ""
                        : "; ms of the slowest refusal " + slowestRefusals)
                + (repeated.isEmpty() ? "" : "; repeated " + repeated);
    }

    /** The 95th percentile of each step, in milliseconds. */
    Map<String, Double> p95() {
        Map<String, Double> p95 = new TreeMap<>();
        times.forEach((step, all) -> p95.put(step, all.getValueAtPercentile(95) / 1e3));
        return p95;
    }

    /** The p95 of the slowest step; infinite if no step was served. */
    double highestP95() {
        return p95().values().stream().max(Double::compare).orElse(Double.POSITIVE_INFINITY);
    }

    /** Error counts by status and route. */
    Map<String, Integer> errors() {
        return errors;
    }

    int errorCount() {
        return errors.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of errors other than 429 and 503: timeouts, lost connections and faults. */
    int otherErrors() {
        return otherErrors;
    }

    double slowestRefusalMillis() {
        return slowestRefusals.values().stream().max(Long::compare).orElse(0L);
    }

    long served(String step) {
        Histogram all = times.get(step);
        return all == null ? 0 : all.getTotalCount();
    }

    long servedPages() {
        return PageViews.PAGES.stream().mapToLong(this::served).sum();
    }

    /** The share of these steps that failed, from 0 to 1. */
    double failedShare(Iterable<String> steps) {
        double failed = 0;
        double all = 0;
        for (String step : steps) {
            failed += failedSteps.getOrDefault(step, 0);
            all += failedSteps.getOrDefault(step, 0) + served(step);
        }
        return all == 0 ? 0 : failed / all;
    }
}
