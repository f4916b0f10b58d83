package com.rechain.dao.platform.cache.local;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.cache.CaffeineCacheMetrics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of one cache, labelled with its name. */
public final class CacheMeters {
    private static final String CACHE = "cache";
    private static final String OUTCOME = "outcome";
    private static final String TIER = "tier";

    private final Timer hits;
    private final Timer misses;
    private final Timer loads;
    private final Timer ages;
    private final Timer staleness;
    private final Counter remoteHits;
    private final Counter remoteMisses;
    private final Counter warmedKeys;

    // Running totals, because a meter that is pushed as deltas has only its last interval.
    private final LongAdder hitCount = new LongAdder();
    private final LongAdder missCount = new LongAdder();
    private final LongAdder remoteHitCount = new LongAdder();
    private final LongAdder loadCount = new LongAdder();
    private final LongAdder loadNanos = new LongAdder();

    public CacheMeters(
            MeterRegistry metrics, String name, LocalTier<?, ?> local, long maximumBytes) {
        CaffeineCacheMetrics.monitor(metrics, local.entries(), "dao." + name, List.of());
        Gauge.builder("dao.cache.bytes", local, LocalTier::bytes)
                .tag(CACHE, name)
                .register(metrics);
        Gauge.builder("dao.cache.maximum.bytes", () -> maximumBytes)
                .tag(CACHE, name)
                .register(metrics);
        hits = metrics.timer("dao.cache.get", CACHE, name, OUTCOME, "hit");
        misses = metrics.timer("dao.cache.get", CACHE, name, OUTCOME, "miss");
        loads = metrics.timer("dao.cache.load", CACHE, name);
        ages = metrics.timer("dao.cache.age", CACHE, name);
        staleness = metrics.timer("dao.cache.staleness", CACHE, name, TIER, "process");
        remoteHits = metrics.counter("dao.cache.remote", CACHE, name, OUTCOME, "hit");
        remoteMisses = metrics.counter("dao.cache.remote", CACHE, name, OUTCOME, "miss");
        warmedKeys = metrics.counter("dao.cache.warmed", CACHE, name);
    }

    public void recordHit(long startNanos) {
        hitCount.increment();
        hits.record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }

    public void recordMiss(long startNanos) {
        missCount.increment();
        misses.record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }

    public void recordRemoteLookup(boolean found) {
        (found ? remoteHits : remoteMisses).increment();
        if (found) {
            remoteHitCount.increment();
        }
    }

    public void recordLoad(long startNanos) {
        long nanos = System.nanoTime() - startNanos;
        loadCount.increment();
        loadNanos.add(nanos);
        loads.record(nanos, TimeUnit.NANOSECONDS);
    }

    public void recordWarmed() {
        warmedKeys.increment();
    }

    public void recordAge(long micros) {
        ages.record(Math.max(0, micros), TimeUnit.MICROSECONDS);
    }

    /** Records how long after the commit this process could still return the old entry. */
    public void recordStaleness(long micros) {
        staleness.record(Math.max(0, micros), TimeUnit.MICROSECONDS);
    }

    public CacheStatistics.Reads reads() {
        long count = loadCount.sum();
        return new CacheStatistics.Reads(
                hitCount.sum(),
                missCount.sum(),
                remoteHitCount.sum(),
                count,
                count == 0 ? 0 : loadNanos.sum() / 1e6 / count,
                staleness.max(TimeUnit.MILLISECONDS));
    }
}
