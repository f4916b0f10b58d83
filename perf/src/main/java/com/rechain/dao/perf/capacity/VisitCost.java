package com.rechain.dao.perf.capacity;

import com.rechain.dao.perf.cli.JsonFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The cost of one page of a visit, including its share of votes, comments and streams. {@code ./dao
 * bench crowd} measures it.
 *
 * @param measuredOn the machine and the number of people
 * @param cpuMicros CPU time by kind of process
 * @param requests requests by service, as its autoscaler counts them
 * @param heldMillis time that a database connection is busy, by service
 */
public record VisitCost(
        String measuredOn,
        Map<String, Double> cpuMicros,
        Map<String, Double> requests,
        Map<String, Double> heldMillis) {

    /** The committed cost file; the thresholds in production-values.yaml derive from it. */
    static final String SHIPPED = "perf/visits/cost.json";

    /** The file to which the benchmark writes its latest measurement. */
    public static final String MEASURED = "perf/results/visit-cost.json";

    /** Each person opens a page this often. */
    public static final Duration PAUSE = Duration.ofSeconds(30);

    /**
     * @throws UsageException when the file is missing or incomplete
     */
    static VisitCost read(Path file) {
        return JsonFile.readComplete(
                file,
                VisitCost.class,
                "is missing, incomplete or damaged: ./dao bench crowd creates it");
    }

    public void write(Path file) throws IOException {
        JsonFile.write(file, this);
    }

    /**
     * The requests per second at which a one-core pod reaches the target utilisation, rounded down
     * to tens.
     */
    long threshold(String service) {
        double micros = cpuMicros.getOrDefault(service, 0.0) / requests.getOrDefault(service, 0.0);
        return (long) (CapacityPlan.TARGET_UTILISATION * 1e6 / micros / 10) * 10;
    }
}
