package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.capacity.VisitCost;
import com.rechain.dao.perf.measure.MachineFacts;
import com.rechain.dao.perf.measure.PrometheusMetrics;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the cost per page of each process during a round. */
final class PageCosts {

    /** media-service has no part in visits. */
    private static final List<ServiceName> SERVICES =
            Stream.of(ServiceName.values())
                    .filter(service -> service != ServiceName.MEDIA_SERVICE)
                    .toList();

    private final TemporaryPlatform platform;
    private final Map<ServiceName, PrometheusMetrics> before;

    /** Takes the baseline metrics, so call it before the round. */
    PageCosts(TemporaryPlatform platform) throws IOException, InterruptedException {
        this.platform = platform;
        before = metrics();
    }

    VisitCost of(VisitRound round, int people) throws IOException, InterruptedException {
        Map<ServiceName, PrometheusMetrics> after = metrics();
        double pages = (double) round.load().result().sent();
        Map<String, Double> cpu = new TreeMap<>();
        for (String station : ObservationWindow.STATIONS) {
            round.cpu()
                    .nanos()
                    .forEach((process, nanos) -> {
                        if (process.contains(station)) {
                            cpu.put(station, Math.rint(nanos / 1e3 / pages));
                        }
                    });
        }
        return new VisitCost(
                "%d people on %s".formatted(people, MachineFacts.here()),
                cpu,
                growth(after, "http_server_requests_seconds_count", 1 / pages),
                growth(after, "dao_database_query_seconds_sum", 1e3 / pages));
    }

    private Map<String, Double> growth(
            Map<ServiceName, PrometheusMetrics> after, String name, double factor) {
        Map<String, Double> growth = new TreeMap<>();
        after.forEach((service, now) -> {
            double added = now.sum(name) - Objects.requireNonNull(before.get(service)).sum(name);
            growth.put(service.text(), Math.rint(1e3 * added * factor) / 1e3);
        });
        return growth;
    }

    private Map<ServiceName, PrometheusMetrics> metrics() throws IOException, InterruptedException {
        Map<ServiceName, PrometheusMetrics> all = new EnumMap<>(ServiceName.class);
        for (ServiceName service : SERVICES) {
            all.put(service, platform.metrics(service));
        }
        return all;
    }
}
