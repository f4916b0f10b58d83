package com.rechain.dao.perf.diagnose.figure;

import com.rechain.dao.perf.observe.ObservationWindow;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Figures of the caches of one service, and of its calls to Redis. */
record CacheFigures(ObservationWindow window, String service) {
    private static final double THIRD = 1 / 3.0;
    private static final String GETS = "dao_cache_get_seconds_count";
    private static final String LOADS = "dao_cache_load_seconds_count";

    void addTo(Map<String, Double> figures) {
        Set<String> caches = new TreeSet<>();
        window.sources(service)
                .forEach(instance -> caches.addAll(window.labels(instance, GETS, "cache")));
        caches.forEach(cache -> addCache(cache, figures));
        ServiceFigures all = new ServiceFigures(window, service);
        double failed = all.sum("dao_redis_call_seconds_count", "outcome=failed");
        double calls = all.sum("dao_redis_call_seconds_count");
        figures.put(service + ".redis_calls", calls / window.seconds());
        figures.put(
                service + ".redis_ms",
                1e3 * all.mean("dao_redis_call_seconds", "outcome=answered"));
        figures.put(service + ".redis_failed", calls == 0 ? 0 : failed / calls);
    }

    private void addCache(String cache, Map<String, Double> figures) {
        ServiceFigures all = new ServiceFigures(window, service);
        String prefix = service + ".cache." + cache + ".";
        String label = "cache=" + cache;
        double gets = all.sum(GETS, label);
        double loads = all.sum(LOADS, label);
        figures.put(prefix + "gets", gets / window.seconds());
        figures.put(prefix + "hit", gets == 0 ? 0 : all.sum(GETS, label, "outcome=hit") / gets);
        figures.put(prefix + "loaded", gets == 0 ? 0 : loads / gets);
        figures.put(prefix + "loads", loads);
        figures.put(prefix + "load_ms", 1e3 * all.mean("dao_cache_load_seconds", label));
        figures.put(prefix + "kept_early", hitShare(window.first(THIRD), label));
        figures.put(prefix + "kept_late", hitShare(window.last(THIRD), label));
        figures.put(prefix + "size", all.peak("cache_size", "cache=dao." + cache));
    }

    /** The share of reads that needed no load from the database. */
    private double hitShare(ObservationWindow part, String label) {
        ServiceFigures all = new ServiceFigures(part, service);
        double gets = all.sum(GETS, label);
        return gets == 0 ? 1 : Math.max(0, 1 - all.sum(LOADS, label) / gets);
    }
}
