package com.rechain.dao.gateway.content.cache.metric;

import com.rechain.dao.gateway.request.route.Route;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Collection;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counts what the micro-cache does, per route. */
public final class CacheMetrics {
    private final IdentityHashMap<Route, Map<CacheResult, Counter>> results =
            new IdentityHashMap<>();
    private final IdentityHashMap<Route, Timer> loads = new IdentityHashMap<>();
    private final Counter purges;
    private final Counter purgesOfAll;
    private final Counter evictions;

    // Meters pushed as deltas keep only their last interval, so totals are kept here.
    private final LongAdder hitCount = new LongAdder();
    private final LongAdder missCount = new LongAdder();
    private final LongAdder loadCount = new LongAdder();
    private final LongAdder loadNanos = new LongAdder();
    private final LongAdder evictionCount = new LongAdder();

    public CacheMetrics(MeterRegistry registry, Collection<Route> routes) {
        for (Route route : routes) {
            results.put(route, counters(registry, route.template()));
            loads.put(route, registry.timer("dao.gateway.cache.load", "uri", route.template()));
        }
        purges = registry.counter("dao.gateway.cache.purges", "scope", "tag");
        purgesOfAll = registry.counter("dao.gateway.cache.purges", "scope", "all");
        evictions = registry.counter("dao.gateway.cache.evictions");
    }

    public void count(Route route, CacheResult result) {
        Map<CacheResult, Counter> counters = results.get(route);
        Counter counter = counters == null ? null : counters.get(result);
        if (counter != null) {
            counter.increment();
            switch (result) {
                case HIT, STALE, STAND_IN -> hitCount.increment();
                case MISS, COLLAPSED, PASS, IMPATIENT -> missCount.increment();
                case BYPASS -> {}
            }
        }
    }

    public void recordLoad(Route route, long nanos) {
        Timer timer = loads.get(route);
        if (timer != null) {
            timer.record(nanos, TimeUnit.NANOSECONDS);
            loadCount.increment();
            loadNanos.add(nanos);
        }
    }

    public void recordPurge(int tags) {
        purges.increment(tags);
    }

    public void recordPurgeAll() {
        purgesOfAll.increment();
    }

    public void recordEviction() {
        evictions.increment();
        evictionCount.increment();
    }

    /** The totals of all routes. */
    public CacheStatistics.Reads reads() {
        long count = loadCount.sum();
        double mean = count == 0 ? 0 : loadNanos.sum() / 1e6 / count;
        return new CacheStatistics.Reads(
                hitCount.sum(), missCount.sum(), count, mean, evictionCount.sum());
    }

    private static Map<CacheResult, Counter> counters(MeterRegistry registry, String uri) {
        Map<CacheResult, Counter> counters = new EnumMap<>(CacheResult.class);
        for (CacheResult result : CacheResult.values()) {
            counters.put(
                    result,
                    registry.counter(
                            "dao.gateway.cache.requests", "uri", uri, "result", result.label()));
        }
        return counters;
    }
}
