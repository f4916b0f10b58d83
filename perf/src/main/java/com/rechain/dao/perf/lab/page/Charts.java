package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.lab.result.Point;
import com.rechain.dao.perf.lab.result.RequestCounts;
import com.rechain.dao.perf.lab.result.ResourceSeries;
import com.rechain.dao.perf.lab.result.RunSummary;
import com.rechain.dao.perf.lab.result.Series;
import com.rechain.dao.perf.request.RecordedRequests.Slot;
import com.rechain.dao.perf.scenario.LoadCase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Chooses the charts of a page, with the earlier run in the background if there is one. */
final class Charts {
    private static final int PERCENT = 100;

    private final RunData run;
    private final @Nullable RunData before;
    private final double seconds;

    /** A run and the data for its charts. */
    record RunData(RunSummary summary, RequestCounts load, ResourceSeries resources) {}

    Charts(RunData run, @Nullable RunData before) {
        this.run = run;
        this.before = before;
        this.seconds = Math.max(run.summary().cell().seconds(), run.load().seconds());
    }

    List<Chart> all() {
        List<Chart> all = new ArrayList<>();
        all.add(chart("Throughput, requests per second", Charts::throughput));
        all.add(chart("Latency, milliseconds", Charts::latency));
        all.add(chart("Unsuccessful responses, by status", Charts::errors));
        all.add(chart("Machine, % busy", Charts::machine).upTo(PERCENT));
        all.add(chart("Processors by process", seen -> busiest(seen.resources().processors())));
        all.add(chart("Memory by process, MB", seen -> busiest(seen.resources().resident())));
        all.add(
                chart(
                                "Memory of the machine, %",
                                seen -> List.of(named("in use", seen.resources().memoryPercent())))
                        .upTo(PERCENT));
        all.add(
                chart(
                        "Disk and loopback, MB per second",
                        seen ->
                                List.of(
                                        seen.resources().diskWritten(),
                                        seen.resources().loopback())));
        all.add(chart("Database pools, % in use", seen -> seen.resources().pools()).upTo(PERCENT));
        all.add(chart("Database, per second", seen -> seen.resources().database()));
        all.add(
                chart(
                        "Cache misses, %",
                        seen ->
                                List.of(
                                        named(
                                                "loaded from a database",
                                                seen.resources().cacheMissPercent()))));
        all.add(chart("Garbage collection, % of the time", seen -> seen.resources().collections()));
        all.add(chart("Queues and lag", seen -> lags(seen.resources())));
        all.removeIf(Chart::isEmpty);
        return all;
    }

    private Chart chart(String title, Function<RunData, List<Series>> series) {
        Chart chart = new Chart(title, seconds, run.summary().bottleneck().second());
        RunData earlier = before;
        if (earlier != null) {
            chart.with(series.apply(earlier), true);
        }
        return chart.with(series.apply(run), false);
    }

    private static List<Series> throughput(RunData seen) {
        LoadCase cell = seen.summary().cell();
        List<Point> due =
                IntStream.range(0, cell.seconds())
                        .mapToObj(second -> new Point(second, cell.intendedIn(second)))
                        .toList();
        // The last line is drawn on top.
        return List.of(
                new Series("due", "/s", due),
                seen.load().perSecond("sent", slot -> cell.scenario().leads(slot.step())),
                seen.load().goodput());
    }

    private static List<Series> latency(RunData seen) {
        return List.of(
                seen.load().percentile("median", 50),
                seen.load().percentile("95th percentile", 95),
                seen.load().percentile("99th percentile", 99));
    }

    private static List<Series> errors(RunData seen) {
        return seen.load().statuses().keySet().stream()
                .filter(status -> !RequestCounts.good(new Slot(0, "", status)))
                .map(status ->
                        seen.load()
                                .perSecond(
                                        status == 0 ? "no answer" : Integer.toString(status),
                                        slot -> slot.status() == status))
                .toList();
    }

    private static List<Series> machine(RunData seen) {
        return List.of(
                named("processors", seen.resources().cpuPercent()),
                named("disk", seen.resources().diskPercent()),
                named("network", seen.resources().networkPercent()));
    }

    /** Leaves out lines that are always zero. */
    private static List<Series> lags(ResourceSeries resources) {
        return resources.lags().stream().filter(series -> series.max() > 0).toList();
    }

    private static List<Series> busiest(List<Series> all) {
        List<Series> some = new ArrayList<>(all);
        some.sort((one, other) -> Double.compare(other.max(), one.max()));
        return some.subList(0, Math.min(8, some.size()));
    }

    private static Series named(String name, Series series) {
        return new Series(name, series.unit(), series.points());
    }
}
