package com.rechain.dao.perf.plant;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.perf.cli.JsonFile;
import com.rechain.dao.perf.cli.Programs;
import com.rechain.dao.perf.diagnose.figure.FigureCalculator;
import com.rechain.dao.perf.diagnose.figure.Figures;
import com.rechain.dao.perf.fault.RestartFaults;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.measure.CompilerTime;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.observe.Observer;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Runs the workload on a platform and records its figures. */
final class FaultRun {
    private static final double RATE = 200;
    private static final Duration WARM_UP_ROUND = Duration.ofSeconds(6);
    private static final Duration MEASURED = Duration.ofSeconds(12);

    private final TemporaryPlatform platform;
    private final Workload workload;
    private final Path results;
    private long sent;
    private boolean isHealthy;

    /**
     * @param results folder that gets a subfolder for each run
     */
    FaultRun(TemporaryPlatform platform, Workload workload, Path results) {
        this.platform = platform;
        this.workload = workload;
        this.results = results;
    }

    /** Returns the platform, after restarting it with fault-free settings if necessary. */
    TemporaryPlatform ensureHealthy() {
        if (!isHealthy) {
            restart(UnaryOperator.identity());
            isHealthy = true;
        }
        return platform;
    }

    RestartFaults startFaults() {
        return new RestartFaults(platform, this::restart);
    }

    /** The proposals of the workload, the most popular first. */
    List<UUID> proposals() {
        return workload.proposals();
    }

    Figures measure(String name) throws Exception {
        Path folder = results.resolve(name);
        collectGarbage();
        ObservationWindow window =
                Observer.during(
                        platform,
                        folder,
                        () -> {
                            write(folder, name, Instant.now(), load(MEASURED));
                            collectGarbage();
                        });
        Figures figures = FigureCalculator.of(window);
        figures.write(folder.resolve("figures.json"));
        return figures;
    }

    private void restart(UnaryOperator<FleetSettings> change) {
        isHealthy = false;
        // With only the C1 compiler, a service reaches its full speed within seconds.
        platform.restart(plain -> change.apply(plain.forShortRun()));
        // Compilation in the healthy run would hide the effect of a fault.
        WarmUp.until(() -> CompilerTime.of(pids()), () -> load(WARM_UP_ROUND));
    }

    private List<Long> pids() {
        return platform.instances().stream()
                .map(instance -> instance.server().process().pid())
                .toList();
    }

    /** Triggers a garbage collection in every service, so that only objects in use are left. */
    private void collectGarbage() throws IOException {
        for (long pid : pids()) {
            Programs.run(Path.of(System.getProperty("java.home"), "bin", "jcmd"), pid, "GC.run");
        }
    }

    private LoadResult load(Duration time) {
        long from = sent;
        sent += Math.round(RATE * time.toSeconds());
        return OpenLoop.runOnce(platform.gateway(), RATE, time, n -> workload.request(from + n));
    }

    private static void write(Path folder, String name, Instant startedAt, LoadResult load)
            throws IOException {
        Map<String, Object> run = new LinkedHashMap<>();
        run.put("planted", name);
        run.put("startedAt", startedAt.toString());
        run.put("endedAt", Instant.now().toString());
        run.put("rate", load.intendedRate());
        run.put("sent", load.sent());
        run.put("statuses", load.statuses());
        run.put("p50Millis", load.percentileMillis(50));
        run.put("p99Millis", load.percentileMillis(99));
        JsonFile.write(folder.resolve("plant.json"), run);
    }
}
