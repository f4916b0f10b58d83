package com.rechain.dao.perf.bench.suite.lifetime;

import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.peer.Container;
import com.rechain.dao.perf.peer.ExternalProgram;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures the time from the start of a container until it is ready, with and without the image's
 * AOT cache. The container is one more instance of a running platform, as an autoscaler adds it.
 */
public final class StartupBenchmark implements Benchmark {
    private static final String WITH_AOT = "-XX:AOTMode=on";
    private static final String WITHOUT_AOT = "-XX:AOTMode=off";

    @Override
    public BenchmarkDeclaration declaration() {
        List<FigureTarget> targets =
                Stream.of(ServiceName.values()).map(StartupBenchmark::target).toList();
        return new BenchmarkDeclaration(
                "startup",
                "The time from the start of a container until it is ready.",
                "the same image without its AOT cache",
                "Containers with 2 CPUs and 512 MB, as one more instance of a running platform.",
                targets);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        ExternalProgram.DOCKER.require();
        for (ServiceName service : ServiceName.values()) {
            String image = image(service);
            trial.figures().note(image + " has " + Container.megabytes(image) + " MB");
        }
        TemporaryPlatform platform = trial.start();
        trial.runRounds(_ -> {
            for (ServiceName service : ServiceName.values()) {
                ServiceInstance instance = platform.instance(service);
                double with = measureStartMillis(instance, WITH_AOT);
                trial.figures()
                        .add(target(service), with, measureStartMillis(instance, WITHOUT_AOT));
            }
        });
    }

    private static FigureTarget target(ServiceName service) {
        return FigureTarget.of(service.text(), "ms").ratioAtMost(0.5);
    }

    private static double measureStartMillis(ServiceInstance instance, String options)
            throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>(instance.variables());
        int management = Ports.free(1)[0];
        variables.put("DAO_HTTP_PORT", Integer.toString(Ports.free(1)[0]));
        variables.put("DAO_MANAGEMENT_PORT", Integer.toString(management));
        variables.put("DAO_DB_MIGRATE_AT_START", "false");
        variables.put("JAVA_OPTS_APPEND", options);
        try (Container container = Container.create(image(instance.service()), variables)) {
            Duration took = container.startUntilReady(management);
            System.out.printf(
                    "    %-18s %-16s %5d ms%n",
                    instance.service().text(), options, took.toMillis());
            return took.toMillis();
        }
    }

    private static String image(ServiceName service) {
        String version = System.getenv().getOrDefault("DAO_VERSION", "dev");
        return "rechain-dao/" + service.text() + ":" + version;
    }
}
