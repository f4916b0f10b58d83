package com.rechain.dao.perf.diagnose.figure;

import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.services.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes figures from observations. Figures that grow with the load are divided by the number of
 * requests, so that runs at different rates can be compared.
 */
public final class FigureCalculator {
    private static final String SERVED = "http_server_requests_seconds";

    private final ObservationWindow window;
    private final double seconds;
    private final Map<String, Double> figures = new TreeMap<>();

    private FigureCalculator(ObservationWindow window) {
        this.window = window;
        seconds = window.seconds();
    }

    public static Figures of(ObservationWindow window) {
        FigureCalculator sheet = new FigureCalculator(window);
        sheet.addHost();
        ServiceName.texts().forEach(sheet::addService);
        double requests = sheet.of("gateway").sum(SERVED + "_count");
        LoadCurve.of(window)
                .filter(law -> Double.isFinite(law.limit()))
                .ifPresent(law -> {
                    sheet.put("curve.contention", law.contention());
                    sheet.put("curve.limit", law.limit());
                });
        new DatabaseFigures(window, requests).addTo(sheet.figures);
        return new Figures(sheet.figures);
    }

    private void addHost() {
        double time = window.delta("machine", "cpu_seconds");
        put("host.cpu", time == 0 ? 0 : window.delta("machine", "cpu_busy_seconds") / time);
        put("host.processors", window.last("machine", "processors"));
        put("host.disk", window.delta("machine", "disk_busy_seconds") / seconds);
        put("seconds", seconds);
        put("requests", of("gateway").sum(SERVED + "_count") / seconds);
        put("gateway.latency_ms", 1e3 * of("gateway").mean(SERVED));
        put("redis.busy", window.delta("redis", "busy_micros") / 1e6 / seconds);
    }

    private void addService(String service) {
        ServiceFigures all = of(service);
        double requests = all.sum(SERVED + "_count");
        if (requests == 0) {
            return;
        }
        String prefix = service + ".";
        double heapGrowth = all.rise("jvm_memory_used_bytes", "area=heap") / 1_024;
        put(prefix + "requests", requests / seconds);
        put(prefix + "cpu_us", 1e6 * all.sum("cpu_seconds") / requests);
        put(prefix + "cores", all.sum("cpu_seconds") / seconds);
        put(prefix + "served_ms", 1e3 * all.mean(SERVED));
        put(prefix + "throttled", all.maxGrowth("throttled_seconds") / seconds);
        put(prefix + "alloc_kb", all.sum("jvm_gc_memory_allocated_bytes_total") / 1_024 / requests);
        put(prefix + "gc", all.maxGrowth("jvm_gc_pause_seconds_sum") / seconds);
        put(prefix + "heap_growth_kb", heapGrowth);
        put(prefix + "heap_growth_kb_per_request", heapGrowth / requests);
        put(prefix + "consumer_lag", all.peak("kafka_consumer_fetch_manager_records_lag_max"));
        put(prefix + "replica_lag_s", all.average("dao_replica_lag_seconds"));
        addHopTime(service);
        addInstances(service);
        addPools(all, requests);
        new CacheFigures(window, service).addTo(figures);
    }

    /** Adds the time that the gateway waits for a service beyond the service's response time. */
    private void addHopTime(String service) {
        String label = "service=" + service;
        double attempts = of("gateway").sum("dao_gateway_attempts_seconds_count", label);
        if (attempts > 0) {
            double waited = 1e3 * of("gateway").mean("dao_gateway_attempts_seconds", label);
            put(service + ".hop_ms", Math.max(0, waited - 1e3 * of(service).mean(SERVED)));
        }
    }

    private void addInstances(String service) {
        List<String> instances = window.sources(service);
        if (instances.size() > 1) {
            for (String instance : instances) {
                put(
                        service + ".instance." + instance + ".served_ms",
                        1e3 * window.timerMean(instance, SERVED));
            }
        }
    }

    private void addPools(ServiceFigures all, double requests) {
        addPool(all, "primary", "datasource=default", requests);
        addPool(all, "replica", "datasource=replica", requests);
        double reads = all.sum("dao_reads_total");
        double primary = all.sum("dao_reads_total", "database=primary");
        put(all.service() + ".reads_at_primary", reads == 0 ? 0 : primary / reads);
    }

    private void addPool(ServiceFigures all, String database, String datasource, double requests) {
        String prefix = all.service() + "." + database + ".";
        String label = "database=" + database;
        double taken = all.sum("agroal_acquire_count_total", datasource);
        double waited = all.sum("agroal_blocking_time_total_milliseconds", datasource);
        put(prefix + "pool_wait_ms", taken == 0 ? 0 : waited / taken);
        put(prefix + "pool_awaiting", all.average("agroal_awaiting_count", datasource));
        put(prefix + "pool_size", all.peak("agroal_max_used_count", datasource));
        put(prefix + "pool_active", all.average("agroal_active_count", datasource));
        put(prefix + "statements", all.sum("dao_database_query_seconds_count", label) / requests);
        put(prefix + "query_ms", 1e3 * all.mean("dao_database_query_seconds", label));
    }

    private ServiceFigures of(String service) {
        return new ServiceFigures(window, service);
    }

    private void put(String name, double value) {
        figures.put(name, Double.isFinite(value) ? value : 0);
    }
}
