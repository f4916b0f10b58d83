package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.lab.result.Point;
import com.rechain.dao.perf.lab.result.RequestCounts;
import com.rechain.dao.perf.lab.result.ResourceSeries;
import com.rechain.dao.perf.lab.result.RunSummary;
import com.rechain.dao.perf.lab.result.Series;
import com.rechain.dao.perf.request.RecordedRequests.Slot;
import com.rechain.dao.perf.scenario.LoadCase;
import java.util.ArrayList;
import java.util.Comparator;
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
        all.add(chart("Processors by process", data -> busiest(data.resources().processors())));
        all.add(chart("Memory by process, MB", data -> busiest(data.resources().resident())));
        all.add(
                chart(
                                "Memory of the machine, %",
                                data -> List.of(named("in use", data.resources().memoryPercent())))
                        .upTo(PERCENT));
        all.add(
                chart(
                        "Disk and loopback, MB per second",
                        data ->
                                List.of(
                                        data.resources().diskWritten(),
                                        data.resources().loopback())));
        all.add(chart("Database pools, % in use", data -> data.resources().pools()).upTo(PERCENT));
        all.add(chart("Database, per second", data -> data.resources().database()));
        all.add(
                chart(
                        "Cache misses, %",
                        data ->
                                List.of(
                                        named(
                                                "loaded from a database",
                                                data.resources().cacheMissPercent()))));
        all.add(chart("Garbage collection, % of the time", data -> data.resources().collections()));
        all.add(chart("Queues and lag", data -> lags(data.resources())));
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

    private static List<Series> throughput(RunData data) {
        LoadCase cell = data.summary().cell();
        List<Point> due =
                IntStream.range(0, cell.seconds())
                        .mapToObj(second -> new Point(second, cell.intendedIn(second)))
                        .toList();
        // The last line is drawn on top.
        return List.of(
                new Series("due", "/s", due),
                data.load().perSecond("sent", slot -> cell.scenario().isMainStep(slot.step())),
                data.load().goodput());
    }

    private static List<Series> latency(RunData data) {
        return List.of(
                data.load().percentile("median", 50),
                data.load().percentile("95th percentile", 95),
                data.load().percentile("99th percentile", 99));
    }

    private static List<Series> errors(RunData data) {
        return data.load().statuses().keySet().stream()
                .filter(status -> !RequestCounts.isSuccess(new Slot(0, "", status)))
                .map(status ->
                        data.load()
                                .perSecond(
                                        status == 0 ? "no answer" : Integer.toString(status),
                                        slot -> slot.status() == status))
                .toList();
    }

    private static List<Series> machine(RunData data) {
        return List.of(
                named("processors", data.resources().cpuPercent()),
                named("disk", data.resources().diskPercent()),
                named("network", data.resources().networkPercent()));
    }

    /** Leaves out lines that are always zero. */
    private static List<Series> lags(ResourceSeries resources) {
        return resources.lags().stream().filter(series -> series.max() > 0).toList();
    }

    private static List<Series> busiest(List<Series> all) {
        return all.stream()
                .sorted(Comparator.comparingDouble(Series::max).reversed())
                .limit(8)
                .toList();
    }

    private static Series named(String name, Series series) {
        return new Series(name, series.unit(), series.points());
    }
}
