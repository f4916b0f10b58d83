package com.rechain.dao.perf.capacity;

import java.util.Locale;
import java.util.Map;

/** Formats plans and demands as tables. */
final class PlanText {
    private PlanText() {}

    static String of(ServiceDemands demands, CapacityPlan plan) {
        StringBuilder text = new StringBuilder();
        line(
                text,
                "%,d users, %,.0f requests a second, mean response %.1f ms",
                plan.users(),
                plan.perSecond(),
                plan.responseMillis());
        line(text, "| station | cores busy | instances | utilisation | connections of each pool |");
        line(text, "|---|---|---|---|---|");
        for (CapacityPlan.Station station : plan.stations()) {
            line(
                    text,
                    "| %s | %.2f | %d | %.0f %% | %s |",
                    station.name(),
                    station.cores(),
                    station.instances(),
                    100 * station.utilisation(),
                    station.connections() == 0 ? "-" : station.connections());
        }
        line(
                text,
                "%d database connections in all, %d partitions a topic, %,.0f MB in processes of"
                        + " this size",
                plan.connections(),
                plan.partitions(),
                plan.residentBytes(demands) / 1e6);
        line(
                text,
                "Next bottleneck: %s, at the target of %.0f %% with %,d users",
                plan.nextBottleneck().name(),
                100 * CapacityPlan.TARGET_UTILISATION,
                plan.usersUntilNextBottleneck());
        return text.toString();
    }

    /** The plan for people with a browser, and the autoscaling thresholds for the Helm chart. */
    static String of(VisitCost cost, CapacityPlan plan) {
        StringBuilder text = new StringBuilder();
        line(text, "%,d people open %,.0f pages a second", plan.users(), plan.perSecond());
        line(
                text,
                "| service | requests a second | cores busy | pods of one core | autoscaling.requestsPerSecond |");
        line(text, "|---|---|---|---|---|");
        for (CapacityPlan.Station station : plan.stations()) {
            String name = station.name();
            if (cost.requests().containsKey(name)) {
                line(
                        text,
                        "| %s | %,.0f | %.2f | %d | %d |",
                        name,
                        plan.perSecond() * cost.requests().get(name),
                        station.cores(),
                        station.instances(),
                        cost.threshold(name));
            }
        }
        line(text, "%n| server | cores busy | of | enough for people |");
        line(text, "|---|---|---|---|");
        for (CapacityPlan.Station server : plan.servers()) {
            line(
                    text,
                    "| %s | %.2f | %d | %,d |",
                    server.name(),
                    server.cores(),
                    server.processors(),
                    plan.usersUntil(server));
        }
        line(
                text,
                "%nFirst to give way: %s, with all services on it. %d database connections, %d partitions a topic.",
                plan.nextBottleneck().name(),
                plan.connections(),
                plan.partitions());
        return text.toString();
    }

    static String of(ServiceDemands demands) {
        StringBuilder text = new StringBuilder();
        line(text, "| request | station | CPU, us | connection busy, ms |");
        line(text, "|---|---|---|---|");
        demands.cpuMicros()
                .forEach((kind, stations) -> {
                    Map<String, Double> held = demands.heldMillis().getOrDefault(kind, Map.of());
                    stations.forEach((station, micros) -> {
                        double millis = held.getOrDefault(station, 0.0);
                        line(text, "| %s | %s | %.0f | %.2f |", kind, station, micros, millis);
                    });
                });
        return text.toString();
    }

    private static void line(StringBuilder text, String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
