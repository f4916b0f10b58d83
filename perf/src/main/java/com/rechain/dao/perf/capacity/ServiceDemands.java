package com.rechain.dao.perf.capacity;

import com.rechain.dao.perf.cli.JsonFile;
import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cost of one request of each kind by process, by the service demand law: demand is utilisation
 * divided by throughput (Denning and Buzen, "The operational analysis of queueing network models",
 * 1978).
 *
 * @param cpuMicros CPU time by kind of request and process
 * @param heldMillis time that a database connection is busy, by kind of request and service
 * @param residentBytes memory by process
 */
record ServiceDemands(
        String measuredAt,
        Map<String, Map<String, Double>> cpuMicros,
        Map<String, Map<String, Double>> heldMillis,
        Map<String, Double> residentBytes) {
    static final String FILE = "perf/capacity/demands.json";

    /**
     * @throws UsageException when the file is missing or incomplete
     */
    static ServiceDemands read(Path file) {
        return JsonFile.readComplete(
                file,
                ServiceDemands.class,
                "is missing, incomplete or damaged: ./dao perf capacity --measure creates it");
    }

    void write(Path file) throws IOException {
        JsonFile.write(file, this);
    }

    /** CPU time of an average request of the mix, by process, in microseconds. */
    Map<String, Double> cpuMicros(RequestMix mix) {
        return weightedAverage(cpuMicros, mix);
    }

    /**
     * Time that an average request of the mix keeps a connection busy, by service, in milliseconds.
     */
    Map<String, Double> heldMillis(RequestMix mix) {
        return weightedAverage(heldMillis, mix);
    }

    private static Map<String, Double> weightedAverage(
            Map<String, Map<String, Double>> byKind, RequestMix mix) {
        Map<String, Double> sum = new TreeMap<>();
        mix.shares()
                .forEach((kind, share) -> {
                    Map<String, Double> demands = byKind.get(kind.text());
                    if (demands == null) {
                        throw new UsageException(
                                "The mix %2$s needs the demands of %1$s, which were not measured."
                                        .formatted(kind.text(), mix.text()));
                    }
                    demands.forEach(
                            (station, demand) -> sum.merge(station, share * demand, Double::sum));
                });
        return sum;
    }
}
