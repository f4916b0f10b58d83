package com.rechain.dao.e2e.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Records the metrics and the numbers of pods of an autoscaler while a test runs, one line for each
 * change.
 */
final class AutoscalerLog implements AutoCloseable {
    /**
     * Each look starts kubectl, which takes its processor time from the pods on a small cluster.
     */
    static final Duration POLL = Duration.ofSeconds(5);

    private final Release release;
    private final String service;
    private final Instant began = Instant.now();
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private String last = "";

    private AutoscalerLog(Release release, String service) {
        this.release = release;
        this.service = service;
    }

    static AutoscalerLog of(Release release, String service) {
        AutoscalerLog log = new AutoscalerLog(release, service);
        log.clock.scheduleWithFixedDelay(log::recordChange, 0, POLL.toSeconds(), TimeUnit.SECONDS);
        return log;
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }

    @Override
    public String toString() {
        return "autoscaler of " + service + "\n" + String.join("\n", lines);
    }

    private void recordChange() {
        try {
            JsonNode status =
                    Cluster.get("hpa", Release.NAME + "-" + service, "-n", release.namespace())
                            .path("status");
            String now =
                    "desired %s, current %s, ready %s, metrics %s"
                            .formatted(
                                    status.path("desiredReplicas").asText("0"),
                                    status.path("currentReplicas").asText("0"),
                                    release.ready(service),
                                    text(status.path("currentMetrics")));
            if (!now.equals(last)) {
                last = now;
                lines.add(
                        "  %4d s  %s"
                                .formatted(
                                        Duration.between(began, Instant.now()).toSeconds(), now));
            }
        } catch (IllegalStateException e) {
            lines.add("  no response: " + e.getMessage());
        }
    }

    private static String text(JsonNode metrics) {
        StringBuilder text = new StringBuilder();
        for (JsonNode metric : metrics) {
            JsonNode kind = metric.path(metric.path("type").asText().toLowerCase(Locale.ROOT));
            String name = kind.at("/metric/name").asText(kind.path("name").asText());
            JsonNode current = kind.path("current");
            String value =
                    current.path("averageValue")
                            .asText(
                                    current.path("value")
                                            .asText(current.path("averageUtilization").asText()));
            text.append(name).append('=').append(value).append(' ');
        }
        return text.toString().strip();
    }
}
