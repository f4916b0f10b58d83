package com.rechain.dao.perf.observe.source;

import com.rechain.dao.perf.measure.MachineCounters;
import com.rechain.dao.perf.measure.ProcessCounters;
import com.rechain.dao.perf.platform.Platform;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A server or process whose metrics are read once a second.
 *
 * @param section the JSON object in a timeline line that holds it, such as {@code services}; empty
 *     for the top level
 * @param name its name in that section, such as {@code voting-service-1}
 */
public record MetricSource(String section, String name, MetricReader reading) {
    /**
     * Reads the current figures; none if the source no longer exists. Counters are absolute values.
     */
    public interface MetricReader {
        Map<String, Double> read() throws IOException, InterruptedException;
    }

    /** Redis, the machine, the services and their processes. */
    public static List<MetricSource> besidesDatabases(Platform platform) {
        List<MetricSource> sources = new ArrayList<>();
        sources.add(new MetricSource("", "redis", new RedisSource(platform.redis())::read));
        sources.add(new MetricSource("", "machine", MachineCounters::read));
        platform.management()
                .forEach((name, address) ->
                        sources.add(
                                new MetricSource(
                                        "services", name, new ServiceSource(address)::read)));
        platform.processes().forEach((name, pid) -> sources.add(ofProcess(name, pid)));
        return sources;
    }

    public static MetricSource ofProcess(String name, long pid) {
        return new MetricSource("processes", name, new ProcessCounters(pid)::read);
    }
}
