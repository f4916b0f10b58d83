package com.rechain.dao.perf.measure;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The metrics of a process in Prometheus' text format.
 *
 * @param series values by name with labels, as written in the text
 */
public record PrometheusMetrics(Map<String, Double> series) {
    // A later response would not describe the second that is being observed.
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final HttpClient HTTP =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(TIMEOUT)
                    .build();

    public PrometheusMetrics {
        series = Map.copyOf(series);
    }

    /** Fetches the metrics from the management URL of a process. */
    public static PrometheusMetrics of(URI management) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(management.resolve("/q/metrics")).timeout(TIMEOUT).build();
        return parse(HTTP.send(request, BodyHandlers.ofString()).body());
    }

    /** Parses lines of a name with labels, a space and a number. */
    public static PrometheusMetrics parse(String text) {
        Map<String, Double> series = new LinkedHashMap<>();
        text.lines()
                .filter(line -> !line.startsWith("#") && line.indexOf(' ') > 0)
                .forEach(line -> {
                    int space = line.lastIndexOf(' ');
                    series.put(line.substring(0, space), number(line.substring(space + 1)));
                });
        return new PrometheusMetrics(series);
    }

    /**
     * The sum of all series with this name and all these labels, written {@code name="value"}; 0 if
     * there is none.
     */
    public double sum(String name, String... labels) {
        return series.entrySet().stream()
                .filter(entry -> isOf(entry.getKey(), name))
                .filter(entry -> List.of(labels).stream().allMatch(entry.getKey()::contains))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** The growth of each series since {@code before}. */
    public PrometheusMetrics since(PrometheusMetrics before) {
        Map<String, Double> grown = new LinkedHashMap<>(series);
        grown.replaceAll((key, now) -> now - before.series.getOrDefault(key, 0.0));
        return new PrometheusMetrics(grown);
    }

    public boolean has(String name) {
        return series.keySet().stream().anyMatch(key -> isOf(key, name));
    }

    private static boolean isOf(String key, String name) {
        return key.equals(name) || key.startsWith(name + "{");
    }

    private static double number(String text) {
        return switch (text) {
            case "+Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }
}
