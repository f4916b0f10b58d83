package com.rechain.dao.perf.capacity;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.fault.CpuQuota;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.measure.CompilerTime;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.model.ScalabilityLaw;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.observe.Observer;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Workload;
import com.rechain.dao.services.ServiceName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;

/**
 * The highest rate of uncached reads that voting-service can answer. Each instance gets a fixed CPU
 * quota: without it, a second instance on the same two cores would add nothing.
 *
 * @param perSecond the highest rate that was answered in time
 * @param microsPerRequest the service's CPU time per request
 * @param points throughput at each rate, by the number of requests in the system
 */
record ThroughputKnee(
        double perSecond, double microsPerRequest, List<ScalabilityLaw.Point> points) {
    static final double CORES = 0.2;

    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final Duration STEP = Duration.ofSeconds(4);
    private static final double WARM_RATE = 200;
    private static final double LATE_MILLIS = 500;
    private static final double START_FRACTION = 0.55;
    private static final double GROWTH = 1.12;
    private static final int MAX_STEPS = 25;

    static ThroughputKnee of(TemporaryPlatform platform, Workload workload, int instances)
            throws Exception {
        platform.restart(plain -> settings(plain, instances));
        warmUp(platform, workload);
        double micros = measureDemand(platform, workload, instances);
        List<CpuQuota> quotas = new ArrayList<>();
        try {
            for (long pid : platform.pids(ServiceName.VOTING_SERVICE)) {
                quotas.add(CpuQuota.create(CORES).addProcess(pid));
            }
            double estimate = instances * CORES * 1e6 / micros;
            return climb(rate -> load(platform, workload, rate, STEP), micros, estimate);
        } finally {
            for (CpuQuota quota : quotas) {
                quota.close();
            }
        }
    }

    /**
     * Uses only the C1 compiler, so that a service reaches its full speed within seconds. Otherwise
     * each of two instances, with half the requests, would run colder code than a single one.
     */
    private static FleetSettings settings(FleetSettings plain, int instances) {
        return plain.withInstances(ServiceName.VOTING_SERVICE, instances)
                .withJvmOption(ServiceName.VOTING_SERVICE, "-XX:TieredStopAtLevel=1");
    }

    /** Warm up before the quota applies: under it, compilation would take too long. */
    private static void warmUp(TemporaryPlatform platform, Workload workload) {
        WarmUp.until(
                () -> CompilerTime.of(platform.pids(ServiceName.VOTING_SERVICE)),
                () -> load(platform, workload, WARM_RATE, WARM_UP));
    }

    /** CPU time for a request, measured before the quota applies. */
    private static double measureDemand(
            TemporaryPlatform platform, Workload workload, int instances) throws Exception {
        Path folder = platform.folder("knee-%d-%d".formatted(instances, System.nanoTime()));
        ObservationWindow window =
                Observer.during(platform, folder, () -> load(platform, workload, WARM_RATE, STEP));
        double cpu = 0;
        double requests = 0;
        for (String instance : window.sources(ServiceName.VOTING_SERVICE.text())) {
            cpu += window.delta(instance, "cpu_seconds");
            requests += window.delta(instance, "http_server_requests_seconds_count");
        }
        return 1e6 * cpu / requests;
    }

    /**
     * Raises the rate from well below {@code estimate} until a rate fails twice in a row. A single
     * failure may be a pause of the machine.
     *
     * @throws IllegalStateException when no rate fails
     */
    static ThroughputKnee climb(DoubleFunction<LoadResult> load, double micros, double estimate) {
        double knee = 0;
        List<ScalabilityLaw.Point> points = new ArrayList<>();
        double rate = START_FRACTION * estimate;
        for (int step = 0; step < MAX_STEPS; step++, rate *= GROWTH) {
            LoadResult result = print(rate, load.apply(rate));
            if (isLate(result)) {
                result = print(rate, load.apply(rate));
            }
            points.add(point(result));
            if (isLate(result)) {
                return new ThroughputKnee(knee, micros, List.copyOf(points));
            }
            knee = rate;
        }
        throw new IllegalStateException(
                "all rates up to %.0f/s were answered in time: the quota of %.1f cores does not limit"
                        .formatted(knee, CORES));
    }

    private static boolean isLate(LoadResult result) {
        return !result.heldRate() || result.percentileMillis(99) > LATE_MILLIS;
    }

    private static LoadResult print(double rate, LoadResult result) {
        System.out.printf(
                "  %4.0f/s asked, %4.0f/s answered, p99 %5.0f ms%n",
                rate, result.goodput(), result.percentileMillis(99));
        return result;
    }

    /** The number of requests in the system follows from Little's law. */
    private static ScalabilityLaw.Point point(LoadResult result) {
        double meanSeconds = result.latency().getMean() / 1e6;
        return new ScalabilityLaw.Point(
                Math.max(1, result.goodput() * meanSeconds), result.goodput());
    }

    private static LoadResult load(
            TemporaryPlatform platform, Workload workload, double rate, Duration time) {
        return OpenLoop.runOnce(platform.gateway(), rate, time, workload::myBallots);
    }
}
