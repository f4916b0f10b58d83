package com.rechain.dao.perf.lab.result;

import com.rechain.dao.perf.scenario.LoadCase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The busiest resource when the platform reached its limit: for a ramp, the second before it fell
 * behind; for other tests, the second with the highest rate.
 *
 * @param second second of the run
 * @param resource busiest resource
 * @param percent utilisation
 * @param others other resources, busiest first
 */
public record BusiestResource(int second, String resource, double percent, List<Share> others) {
    private static final double WINDOW_SECONDS = 2;
    private static final double SATURATED = 70;

    /** The utilisation of a resource. */
    public record Share(String resource, double percent) {}

    public BusiestResource {
        others = List.copyOf(others);
    }

    /** Whether it was busy enough to limit the run. */
    public boolean saturated() {
        return percent >= SATURATED;
    }

    public static BusiestResource of(
            LoadCase loadCase, RequestCounts load, ResourceSeries resources) {
        int second = new RunCurve(loadCase, load).kneeSecond();
        List<Share> shares = new ArrayList<>();
        add(shares, "processors of the machine", resources.cpuPercent(), second);
        add(shares, "memory of the machine", resources.memoryPercent(), second);
        add(shares, "disk", resources.diskPercent(), second);
        add(shares, "network", resources.networkPercent(), second);
        resources
                .pools()
                .forEach(pool ->
                        add(shares, "database connections of " + pool.name(), pool, second));
        resources
                .collections()
                .forEach(gc -> add(shares, "garbage collection of " + gc.name(), gc, second));
        // A standing queue means that password hashing is saturated.
        Series queued = near(resources.passwordsQueued(), second);
        shares.add(new Share("password hashing", queued.mean() >= 1 ? 100 : 0));
        shares.sort(Comparator.comparingDouble(Share::percent).reversed());
        Share first = shares.getFirst();
        return new BusiestResource(
                second, first.resource(), first.percent(), shares.subList(1, shares.size()));
    }

    private static void add(List<Share> shares, String resource, Series series, int second) {
        Series near = near(series, second);
        if (!near.isEmpty()) {
            shares.add(new Share(resource, near.mean()));
        }
    }

    private static Series near(Series series, int second) {
        return series.within(second - WINDOW_SECONDS, second + WINDOW_SECONDS);
    }
}
