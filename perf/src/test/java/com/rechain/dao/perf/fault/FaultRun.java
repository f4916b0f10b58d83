package com.rechain.dao.perf.fault;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.perf.diagnose.figure.FigureSheet;
import com.rechain.dao.perf.diagnose.figure.Figures;
import com.rechain.dao.perf.fault.injection.Injection;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.measure.CompilerTime;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.observe.Observer;
import com.rechain.dao.perf.observe.Timeline;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Workload;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the workload on a platform and records its figures. */
final class FaultRun {
    private static final double RATE = 200;
    private static final Duration WARM_UP_ROUND = Duration.ofSeconds(6);
    private static final Duration MEASURED = Duration.ofSeconds(12);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TemporaryPlatform platform;
    private final Workload workload;
    private final Path results;
    private long sent;
    private boolean isWarm;

    /**
     * @param results folder that gets a subfolder for each run
     */
    FaultRun(TemporaryPlatform platform, Workload workload, Path results) {
        this.platform = platform;
        this.workload = workload;
        this.results = results;
    }

    /** Injects the fault, runs the workload, removes the fault, and returns the figures. */
    Figures of(String name, Injection injection) throws Exception {
        if (injection.restarts()) {
            restart(injection);
        }
        if (!isWarm) {
            warmUp();
        }
        Path folder = Files.createDirectories(results.resolve(name));
        try (AutoCloseable _ = injection.begin(platform, workload)) {
            collectGarbage();
            Instant startedAt = Instant.now();
            LoadResult load;
            try (Observer _ = Observer.start(platform, folder)) {
                load = load(MEASURED);
                collectGarbage();
            }
            write(folder, name, startedAt, load);
        }
        Figures figures = FigureSheet.of(new ObservationWindow(Timeline.read(folder)));
        figures.write(folder.resolve("figures.json"));
        return figures;
    }

    /** Restarts the services without any fault. */
    void restart() {
        restart(new Injection() {});
    }

    private void restart(Injection injection) {
        // With the first compiler alone, a service reaches its full speed within seconds.
        platform.restart(plain -> settings(injection, plain.forShortRun()));
        isWarm = false;
    }

    /**
     * Runs the workload until the compilers are quiet. Compilation in the healthy run would hide
     * the effect of a fault.
     */
    private void warmUp() {
        WarmUp.until(() -> CompilerTime.of(pids()), () -> load(WARM_UP_ROUND));
        isWarm = true;
    }

    private List<Long> pids() {
        return platform.instances().stream()
                .map(instance -> instance.server().process().pid())
                .toList();
    }

    /** Triggers a garbage collection in every service, so that only objects in use are left. */
    private void collectGarbage() throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        for (ServiceInstance instance : platform.instances()) {
            String pid = Long.toString(instance.server().process().pid());
            new ProcessBuilder(jcmd, pid, "GC.run")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        }
    }

    private LoadResult load(Duration time) {
        URI gateway = platform.gateway();
        long from = sent;
        sent += Math.round(RATE * time.toSeconds());
        try (OpenLoop load = new OpenLoop(gateway)) {
            return load.run(RATE, time, n -> workload.request(from + n));
        }
    }

    private FleetSettings settings(Injection injection, FleetSettings plain) {
        try {
            return injection.settings(plain, platform);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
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
        run.put("p50Millis", load.millis(50));
        run.put("p99Millis", load.millis(99));
        JSON.writerWithDefaultPrettyPrinter()
                .writeValue(folder.resolve("plant.json").toFile(), run);
    }
}
