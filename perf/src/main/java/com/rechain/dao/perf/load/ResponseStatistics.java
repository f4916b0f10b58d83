package com.rechain.dao.perf.load;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * The responses to requests of one kind, by status: their number, and their latency from the time
 * the request was due, in microseconds. Status 0 means no response.
 */
public final class ResponseStatistics {
    private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(5);

    private final Map<Integer, Histogram> byStatus = new TreeMap<>();

    void add(int status, long micros) {
        histogram(status).recordValue(Math.clamp(micros, 0, MAX_MICROS));
    }

    void add(ResponseStatistics other) {
        other.byStatus.forEach((status, latency) -> histogram(status).add(latency));
    }

    public Histogram latency() {
        Histogram all = empty();
        byStatus.values().forEach(all::add);
        return all;
    }

    public Histogram latency(int status) {
        Histogram some = empty();
        some.add(byStatus.getOrDefault(status, empty()));
        return some;
    }

    public Map<Integer, Long> statuses() {
        return byStatus.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().getTotalCount()));
    }

    public double percentileMillis(double percent) {
        return latency().getValueAtPercentile(percent) / 1e3;
    }

    private Histogram histogram(int status) {
        return byStatus.computeIfAbsent(status, _ -> empty());
    }

    private static Histogram empty() {
        return new Histogram(MAX_MICROS, 3);
    }
}
