package com.rechain.dao.perf.capacity;

import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.observe.Observer;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Workload;
import com.rechain.dao.perf.workload.WorkloadSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Measures the service demand of each kind of request, alone and at a rate with no queueing. */
record DemandMeasurement(TemporaryPlatform platform, Workload workload) {
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final Duration MEASURED = Duration.ofSeconds(8);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final double MIXED_RATE = 200;

    static ServiceDemands measureOnNewPlatform(Path root) throws Exception {
        try (TemporaryPlatform platform = WorkloadSetup.platform(root)) {
            return new DemandMeasurement(platform, WorkloadSetup.create(platform.gateway()))
                    .measure();
        }
    }

    private ServiceDemands measure() throws Exception {
        Map<String, Map<String, Double>> cpu = new TreeMap<>();
        Map<String, Map<String, Double>> held = new TreeMap<>();
        Map<String, Double> resident = new TreeMap<>();
        OpenLoop.runOnce(platform.gateway(), MIXED_RATE, WARM_UP, workload::request);
        ObservationWindow idle =
                Observer.during(
                        platform, platform.folder("demands/idle"), () -> Thread.sleep(IDLE));
        for (RequestKind kind : RequestKind.values()) {
            ObservationWindow window = watch(kind);
            double requests = window.delta("gateway-1", "http_server_requests_seconds_count");
            Map<String, Double> cpuOfKind = new TreeMap<>();
            Map<String, Double> heldOfKind = new TreeMap<>();
            for (String station : ObservationWindow.STATIONS) {
                String source = window.sources(station).getFirst();
                // Subtract the CPU that it uses without any request.
                double own =
                        window.delta(source, "cpu_seconds")
                                - idle.delta(source, "cpu_seconds")
                                        * window.seconds()
                                        / idle.seconds();
                cpuOfKind.put(station, Math.max(0, 1e6 * own / requests));
                resident.merge(station, window.max(source, "resident_bytes"), Math::max);
                heldOfKind.put(
                        station,
                        1e3 * window.delta(source, "dao_database_query_seconds_sum") / requests);
            }
            cpu.put(kind.text(), cpuOfKind);
            held.put(kind.text(), heldOfKind);
        }
        return new ServiceDemands(Instant.now().toString(), cpu, held, resident);
    }

    private ObservationWindow watch(RequestKind kind) throws Exception {
        Path folder = platform.folder("demands").resolve(kind.text());
        OpenLoop.runOnce(platform.gateway(), rate(kind), WARM_UP.dividedBy(2), request(kind));
        return Observer.during(
                platform,
                folder,
                () -> OpenLoop.runOnce(platform.gateway(), rate(kind), MEASURED, request(kind)));
    }

    /** Sign-ins get a low rate: a password check takes 25 ms, far longer than other requests. */
    private static double rate(RequestKind kind) {
        return switch (kind) {
            case LIST, PROPOSAL -> 400;
            case BALLOTS, VOTE -> 150;
            case COMMENT -> 60;
            case LOGIN -> 5;
        };
    }

    private LongFunction<PlannedRequest> request(RequestKind kind) {
        return switch (kind) {
            case LIST -> workload::list;
            case PROPOSAL -> workload::proposal;
            case BALLOTS -> workload::myBallots;
            case VOTE -> workload::vote;
            case COMMENT -> workload::comment;
            case LOGIN -> workload::login;
        };
    }
}
