package com.rechain.dao.perf.bench.suite.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.cli.Programs;
import com.rechain.dao.perf.measure.CompilerTime;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.peer.ExternalProgram;
import com.rechain.dao.perf.peer.MissingToolException;
import com.rechain.dao.perf.peer.Nginx;
import com.rechain.dao.perf.peer.Wrk;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures the gateway as a plain proxy, and compares it with nginx. Both run on one core and
 * forward to the same server.
 */
public final class ProxyBenchmark implements Benchmark {
    private static final FigureTarget RATE =
            FigureTarget.of("forwarded on one core", "/s").ratioAtLeast(0.5);
    private static final FigureTarget COST =
            FigureTarget.of("CPU for a request", "µs").ratioAtMost(2);

    private static final int PROXY_CORE = 0;
    private static final int OTHER_CORE = 1;
    private static final int CONNECTIONS = 32;
    private static final Duration LOAD_TIME = Duration.ofSeconds(6);
    // A response of about the size of a page of proposals.
    private static final String ANSWER = "{\"items\":[%s]}".formatted("0,".repeat(1_000) + 0);

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "proxy",
                "Requests that the gateway forwards and may not cache.",
                "nginx as a proxy with persistent connections, on the same core and in front of"
                        + " the same server",
                "Closed loop by wrk, 32 connections: one proxy at a time on core 0, wrk and the"
                        + " server (an nginx that serves 2 KB) on core 1.",
                RATE,
                COST);
    }

    private record Side(String name, URI target, long pid) {}

    private record Throughput(double perSecond, double cpuMicros) {}

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        Path folder = Files.createTempDirectory("dao-bench-origin");
        // nginx workers may run as another user.
        folder.toFile().setExecutable(true, false);
        folder.toFile().setReadable(true, false);
        try (Nginx origin = Nginx.startOrigin(folder, ANSWER.getBytes(UTF_8))) {
            String upstream = origin.address() + ";health=" + origin.address() + "/ready";
            TemporaryPlatform platform =
                    trial.startWith(ServiceName.GATEWAY, "DAO_GATEWAY_PROPOSAL_SERVICE", upstream);
            try (Nginx nginx =
                    Nginx.startProxy(platform.folder("nginx"), new byte[0], origin.address())) {
                measure(trial, platform, origin, nginx);
            }
        }
    }

    private static void measure(
            BenchmarkRun trial, TemporaryPlatform platform, Nginx origin, Nginx nginx)
            throws Exception {
        Side ours =
                new Side(
                        "gateway",
                        platform.gateway(),
                        platform.pids(ServiceName.GATEWAY).getFirst());
        Side theirs = new Side("nginx", nginx.address(), nginx.workerPid());
        pin(ours.pid(), PROXY_CORE);
        pin(theirs.pid(), PROXY_CORE);
        pin(origin.workerPid(), OTHER_CORE);
        WarmUp.until(
                () -> CompilerTime.of(List.of(ours.pid())),
                trial.warmUpLimit(),
                () -> Wrk.run(path(ours), CONNECTIONS, LOAD_TIME, OTHER_CORE));
        trial.runRounds(_ -> {
            Throughput ourResult = measureSide(trial, ours);
            Throughput theirResult = measureSide(trial, theirs);
            trial.figures().add(RATE, ourResult, theirResult, Throughput::perSecond);
            trial.figures().add(COST, ourResult, theirResult, Throughput::cpuMicros);
        });
    }

    private static Throughput measureSide(BenchmarkRun trial, Side side) throws Exception {
        Duration before = CpuTime.ofProcess(side.pid());
        Wrk.Count count = Wrk.run(path(side), CONNECTIONS, LOAD_TIME, OTHER_CORE);
        Duration used = CpuTime.ofProcess(side.pid()).minus(before);
        if (count.failed() > 0) {
            trial.figures()
                    .markMissing(RATE, side.name() + " failed " + count.failed() + " requests");
        }
        double micros = used.toNanos() / 1e3 / count.requests();
        System.out.printf(
                "    %-28s %,7.0f/s  %.0f µs CPU, core %.0f %% busy%n",
                side.name(),
                count.perSecond(),
                micros,
                100.0 * used.toNanos() / LOAD_TIME.toNanos());
        return new Throughput(count.perSecond(), micros);
    }

    private static URI path(Side side) {
        return side.target().resolve("/api/v1/proposals");
    }

    /** Pins all threads of a process to one core. */
    private static void pin(long pid, int core) throws IOException, MissingToolException {
        Programs.run(ExternalProgram.TASKSET.require(), "-a", "-c", "-p", core, pid);
    }
}
