package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import java.util.stream.Stream;

/** The rules about quotas, the network, the replica and the consumers of events. */
public final class InfrastructureRules {
    private InfrastructureRules() {}

    /**
     * Finds a cgroup that was throttled for at least 5 % of the time. With the kernel's period of
     * 100 ms this means pauses of tens of milliseconds several times a second, visible in every
     * percentile above the median.
     */
    public static Stream<Finding> cpuQuota(FigureComparison figures) {
        return ThresholdBreach.over(figures, ".throttled", 0.05)
                .map(service ->
                        service.finding(
                                Cause.CPU_QUOTA,
                                "%s was throttled by its quota for %s of the time"
                                        .formatted(
                                                service.subject(),
                                                FigureComparison.percent(
                                                        service.current(".throttled"))),
                                service.evidenceLine("CPU used", ".cores", " cores"),
                                service.evidenceLine("its response time", ".served_ms", " ms")));
    }

    /**
     * Finds time lost between the gateway and a service: three times as much as in a healthy run,
     * and 3 ms more. Busy processors have the same effect; then another finding explains this one.
     */
    public static Stream<Finding> network(FigureComparison figures) {
        return ThresholdBreach.overHealthy(figures, ".hop_ms", 3, 3)
                .map(service ->
                        service.findingAt(
                                "gateway to " + service.subject(),
                                Cause.NETWORK_DELAY,
                                service.evidenceLine(
                                        "waiting time of the gateway beyond the response time of %s",
                                        ".hop_ms", " ms"),
                                service.evidenceLine(
                                        "response time of the service", ".served_ms", " ms"),
                                figures.evidenceLine("processors busy", "host.cpu", "")));
    }

    /**
     * Finds a replica that lags by two seconds or more on average. Beyond that lag, the services
     * read from the primary.
     */
    public static Stream<Finding> replica(FigureComparison figures) {
        return ThresholdBreach.over(figures, ".replica_lag_s", 2)
                .limit(1)
                .map(service ->
                        service.findingAt(
                                "replica",
                                Cause.REPLICA_BEHIND,
                                service.evidenceLine(
                                        "replica lag, measured by %s", ".replica_lag_s", " s"),
                                service.evidenceLine(
                                        "share of its reads on the primary",
                                        ".reads_at_primary",
                                        ""),
                                figures.evidenceLine(
                                        "CPU used by the primary", "primary.cores", " cores")));
    }

    /** Finds a consumer lag that is ten times that of a healthy run, and 1,000 events more. */
    public static Stream<Finding> consumers(FigureComparison figures) {
        return ThresholdBreach.grown(figures, ".consumer_lag", 10, 1_000)
                .map(service ->
                        service.finding(
                                Cause.CONSUMERS_BEHIND,
                                service.evidenceLine(
                                        "largest number of events that %s is behind",
                                        ".consumer_lag", "")));
    }
}
