package com.rechain.dao.perf.lab.result;

import com.rechain.dao.perf.request.RecordedRequests.Slot;
import com.rechain.dao.perf.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;

/** The requests of a run, counted by second, step and status. */
public record RequestCounts(Scenario scenario, SortedMap<Slot, Histogram> slots) {
    private static final int REFUSED = 429;
    private static final int UNAVAILABLE = 503;

    public int seconds() {
        return slots.isEmpty() ? 0 : slots.lastKey().second() + 1;
    }

    /** The number of requests of the scenario's main step (see {@link Scenario#isMainStep}). */
    public long sent() {
        return count(slot -> scenario.isMainStep(slot.step()));
    }

    public long count(Predicate<Slot> filter) {
        return slots.entrySet().stream()
                .filter(entry -> filter.test(entry.getKey()))
                .mapToLong(entry -> entry.getValue().getTotalCount())
                .sum();
    }

    /** The number of responses by status; 0 means no response. */
    public SortedMap<Integer, Long> statuses() {
        SortedMap<Integer, Long> statuses = new TreeMap<>();
        slots.forEach((slot, latency) ->
                statuses.merge(slot.status(), latency.getTotalCount(), Long::sum));
        return statuses;
    }

    /** The latencies of successful requests that match {@code filter}. */
    public Histogram latency(Predicate<Slot> filter) {
        Histogram all = new Histogram(2);
        for (Map.Entry<Slot, Histogram> entry : slots.entrySet()) {
            if (isSuccess(entry.getKey()) && filter.test(entry.getKey())) {
                all.add(entry.getValue());
            }
        }
        return all;
    }

    /** A latency percentile of the successful requests in each second, in milliseconds. */
    public Series percentile(String name, double percent) {
        List<Point> points = new ArrayList<>();
        for (int second = 0; second < seconds(); second++) {
            int current = second;
            Histogram latency = latency(slot -> slot.second() == current);
            if (latency.getTotalCount() > 0) {
                points.add(new Point(second, latency.getValueAtPercentile(percent) / 1e3));
            }
        }
        return new Series(name, "ms", points);
    }

    /** The number of matching requests sent in each second. */
    public Series perSecond(String name, Predicate<Slot> filter) {
        List<Point> points = new ArrayList<>();
        for (int second = 0; second < seconds(); second++) {
            int current = second;
            points.add(
                    new Point(
                            second, count(slot -> slot.second() == current && filter.test(slot))));
        }
        return new Series(name, "/s", points);
    }

    /** Successful requests of the main step, by the second in which they were sent. */
    public Series goodput() {
        return perSecond("successful", slot -> isSuccess(slot) && scenario.isMainStep(slot.step()));
    }

    public static boolean isSuccess(Slot slot) {
        return slot.status() / 100 == 2 || slot.status() == 304;
    }

    /** Whether the requests were refused because of overload (429 or 503). */
    public static boolean isOverloadRefusal(Slot slot) {
        return slot.status() == REFUSED || slot.status() == UNAVAILABLE;
    }
}
