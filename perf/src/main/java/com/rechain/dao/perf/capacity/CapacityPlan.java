package com.rechain.dao.perf.capacity;

import com.rechain.dao.perf.model.ErlangC;
import com.rechain.dao.services.ServiceName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The instances that a number of users needs. Throughput follows from Little's law with think time,
 * {@code X = N / (Z + R)}; utilisation from the utilisation law, {@code U = X D} (Lazowska et al.,
 * Quantitative System Performance, 1984, ch. 3 and 5).
 *
 * @param perSecond requests per second
 * @param stations one for each kind of process
 * @param responseMillis mean response of a request, by M/M/c at each station
 */
record CapacityPlan(long users, double perSecond, List<Station> stations, double responseMillis) {
    /** The highest planned CPU utilisation: the target in {@code perf/scenarios.yaml}. */
    static final double TARGET_UTILISATION = 0.7;

    private static final double MICROS = 1e6;

    /** The share of people who watch a vote live. */
    private static final double WATCHING = 0.2;

    /** The default of {@code DAO_STREAMS_MAX}. */
    private static final int STREAMS_PER_POD = 5_000;

    /**
     * One kind of process.
     *
     * @param cores processors that it keeps busy
     * @param instances of a service, with one core each; 1 for servers that are not scaled out
     * @param processors of all instances together
     * @param connections in each pool of each instance; 0 without a database
     */
    record Station(String name, double cores, int instances, int processors, int connections) {
        double utilisation() {
            return cores / processors;
        }
    }

    /**
     * @param databaseCores processors of the primary's machine, and of the replica's
     */
    static CapacityPlan of(ServiceDemands demands, RequestMix mix, long users, int databaseCores) {
        return of(
                users,
                users / RequestMix.THINK_SECONDS,
                demands.cpuMicros(mix),
                demands.heldMillis(mix),
                databaseCores,
                Map.of());
    }

    /** The plan for people with a browser. Its throughput is in pages per second. */
    static CapacityPlan of(VisitCost cost, long people, int databaseCores) {
        int forStreams =
                (int) Math.ceil(people * WATCHING / (STREAMS_PER_POD * TARGET_UTILISATION));
        return of(
                people,
                (double) people / VisitCost.PAUSE.toSeconds(),
                new TreeMap<>(cost.cpuMicros()),
                cost.heldMillis(),
                databaseCores,
                Map.of(
                        ServiceName.GATEWAY.text(),
                        forStreams,
                        ServiceName.VOTING_SERVICE.text(),
                        forStreams));
    }

    /**
     * @param minInstances the minimum instances of each service, regardless of its CPU use
     */
    private static CapacityPlan of(
            long users,
            double perSecond,
            Map<String, Double> cpuMicros,
            Map<String, Double> held,
            int databaseCores,
            Map<String, Integer> minInstances) {
        List<Station> stations = new ArrayList<>();
        double response = 0;
        for (Map.Entry<String, Double> demand : cpuMicros.entrySet()) {
            Station station =
                    station(
                            demand.getKey(),
                            perSecond * demand.getValue() / MICROS,
                            perSecond * held.getOrDefault(demand.getKey(), 0.0) / 1e3,
                            databaseCores,
                            minInstances.getOrDefault(demand.getKey(), 1));
            stations.add(station);
            double wait = new ErlangC(station.processors(), station.cores()).meanWait();
            response += demand.getValue() / 1e3 * (1 + wait);
        }
        return new CapacityPlan(users, perSecond, List.copyOf(stations), response);
    }

    /** How many users the next bottleneck can serve at the target utilisation. */
    long usersUntilNextBottleneck() {
        return usersUntil(nextBottleneck());
    }

    /** How many users a server can serve at the target utilisation. */
    long usersUntil(Station server) {
        return Math.round(users * TARGET_UTILISATION / Math.max(1e-9, server.utilisation()));
    }

    /** The busiest server that cannot be scaled out like a service. */
    Station nextBottleneck() {
        return servers().getFirst();
    }

    /** The servers that cannot be scaled out like a service, the busiest first. */
    List<Station> servers() {
        return stations.stream()
                .filter(station -> !ServiceName.texts().contains(station.name()))
                .sorted(Comparator.comparingDouble(Station::utilisation).reversed())
                .toList();
    }

    /**
     * All database connections: each instance has a pool for the primary and one for the replica.
     */
    int connections() {
        return stations.stream()
                .mapToInt(station -> 2 * station.instances() * station.connections())
                .sum();
    }

    /** Partitions of a topic: one for each consuming instance, so that none is idle. */
    int partitions() {
        return stations.stream()
                .filter(station -> station.connections() > 0)
                .mapToInt(Station::instances)
                .max()
                .orElse(1);
    }

    double residentBytes(ServiceDemands demands) {
        return stations.stream()
                .mapToDouble(station ->
                        station.instances()
                                * demands.residentBytes().getOrDefault(station.name(), 0.0))
                .sum();
    }

    private static Station station(
            String name, double cores, double busy, int databaseCores, int minInstances) {
        if (!ServiceName.texts().contains(name)) {
            boolean isDatabase = name.equals("primary") || name.equals("replica");
            // Redis uses one core only; the broker gets one here.
            return new Station(name, cores, 1, isDatabase ? databaseCores : 1, 0);
        }
        int instances = Math.max(minInstances, (int) Math.ceil(cores / TARGET_UTILISATION));
        int connections = name.equals("gateway") ? 0 : poolSize(busy / instances);
        return new Station(name, cores, instances, instances, connections);
    }

    /**
     * The pool size: the mean of busy connections plus three standard deviations, since their
     * number is nearly Poisson (square-root staffing, Halfin and Whitt 1981).
     */
    private static int poolSize(double busy) {
        return Math.max(2, (int) Math.ceil(busy + 3 * Math.sqrt(busy)));
    }
}
