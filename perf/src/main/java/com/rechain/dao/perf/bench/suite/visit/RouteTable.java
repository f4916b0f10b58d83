package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.RouteCosts.Cost;
import com.rechain.dao.perf.peer.ReleasedBuild;
import com.rechain.dao.perf.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the CPU cost of each route by process, next to its cost in the last release. */
final class RouteTable {
    private static final List<String> PROCESSES =
            List.of(
                    "gateway",
                    "user",
                    "proposal",
                    "voting",
                    "notification",
                    "primary",
                    "replica",
                    "redis",
                    "kafka");

    private RouteTable() {}

    /** A table in microseconds, with the routes of both builds, since their web apps differ. */
    static Table of(Map<String, Cost> today, Map<String, Cost> released) {
        Table table =
                new Table(
                        Stream.concat(
                                        Stream.of("route", ReleasedBuild.COMMIT, "today", "lists"),
                                        PROCESSES.stream())
                                .toArray(String[]::new));
        double list = Objects.requireNonNull(today.get(RouteCosts.LIST)).all();
        Stream.concat(today.keySet().stream(), released.keySet().stream())
                .distinct()
                .forEach(route -> {
                    Cost cost = today.get(route);
                    List<Object> cells =
                            new ArrayList<>(
                                    List.of(
                                            "`" + route.replace("/api/v1", "") + "`",
                                            all(released.get(route)),
                                            all(cost)));
                    cells.add(cost == null ? "" : (Object) (cost.all() / list));
                    PROCESSES.forEach(
                            process -> cells.add(cost == null ? "" : part(cost, process)));
                    table.row(cells.toArray());
                });
        return table;
    }

    private static String all(@Nullable Cost cost) {
        return cost == null ? "" : text(cost.all());
    }

    private static String part(Cost cost, String process) {
        double micros =
                cost.micros().entrySet().stream()
                        .filter(one -> one.getKey().contains(process))
                        .mapToDouble(Map.Entry::getValue)
                        .sum();
        // Smaller values are the noise of the idle processes.
        return micros < cost.all() / 25 ? "" : text(micros);
    }

    private static String text(double micros) {
        return String.format(Locale.ROOT, "%,d", Math.round(micros / 10) * 10);
    }
}
