package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.devstack.fleet.AotCache;
import com.rechain.dao.devstack.fleet.AotCacheKind;
import com.rechain.dao.devstack.fleet.AotMode;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.training.AotTraining;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.perf.bench.result.BenchmarkResult;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.CompilerTime;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.measure.MachineTicks;
import com.rechain.dao.perf.measure.WarmUp;
import com.rechain.dao.perf.peer.MissingToolException;
import com.rechain.dao.perf.peer.ReleasedBuild;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One run of a benchmark: its platform, its rounds and its figures. */
public final class BenchmarkRun implements AutoCloseable {
    private static final Duration TRAINING = Duration.ofMinutes(1);

    private final Path root;
    private final int rounds;
    private final Duration warmUpLimit;
    private final Observer observer;
    private final FigureCollector figures;
    private @Nullable TemporaryPlatform platform;

    public BenchmarkRun(
            Path root,
            BenchmarkDeclaration declaration,
            int rounds,
            Duration warmUpLimit,
            Observer observer) {
        this.root = root;
        this.rounds = rounds;
        this.warmUpLimit = warmUpLimit;
        this.observer = observer;
        this.figures = new FigureCollector(declaration);
    }

    @FunctionalInterface
    public interface Round {
        void run(int number) throws Exception;
    }

    /** Observes the platform during the rounds. */
    @FunctionalInterface
    public interface Observer {
        /** Closing the result stops the observation. */
        AutoCloseable watch(Map<String, Long> pids) throws Exception;
    }

    /** The root of the repository. */
    public Path root() {
        return root;
    }

    public int roundCount() {
        return rounds;
    }

    public Duration warmUpLimit() {
        return warmUpLimit;
    }

    public FigureCollector figures() {
        return figures;
    }

    /** Starts a platform for this row, with empty databases and one instance of each service. */
    public TemporaryPlatform start() {
        return start(UnaryOperator.identity());
    }

    /** Starts a platform with one changed variable. */
    public TemporaryPlatform startWith(ServiceName service, String variable, String value) {
        return start(settings -> settings.withVariable(service, variable, value));
    }

    /** Starts a platform with changed settings, and with AOT caches as the images have them. */
    public TemporaryPlatform start(UnaryOperator<FleetSettings> settings) {
        close();
        if (!AotCache.existsForAll(root, AotCacheKind.FULL)) {
            System.out.println("  training the services, because this build has no AOT cache");
            AotTraining.ofBuild(new Workspace(root), AotCacheKind.FULL).run(TRAINING, (_, _) -> {});
        }
        return start(root, settings);
    }

    /** Replaces the platform with the last release; adds a note and is empty if it is missing. */
    public Optional<TemporaryPlatform> startReleased() throws IOException {
        try {
            ReleasedBuild release = ReleasedBuild.require();
            close();
            return Optional.of(start(release.folder(), release::asReleased));
        } catch (MissingToolException e) {
            System.out.println("  without a peer: " + e.reason());
            figures.note("without a peer: " + e.reason());
            return Optional.empty();
        }
    }

    /** Starts the services without AOT caches. */
    public TemporaryPlatform startUntrained() {
        close();
        return start(root, settings -> settings.withAot(AotMode.OFF));
    }

    private TemporaryPlatform start(Path checkout, UnaryOperator<FleetSettings> settings) {
        System.out.println("  starting a platform");
        TemporaryPlatform started = TemporaryPlatform.start(checkout, "bench", settings);
        platform = started;
        return started;
    }

    /** Runs all rounds while the observer watches the platform. */
    public void runRounds(Round round) throws Exception {
        try (AutoCloseable _ = observer.watch(pids())) {
            for (int number = 1; number <= rounds; number++) {
                System.out.printf("  round %d of %d%n", number, rounds);
                round.run(number);
            }
        }
    }

    public TemporaryPlatform platform() {
        return Objects.requireNonNull(platform, "The row has not started a platform.");
    }

    public LoadTestSpace createSpace() {
        return LoadTestSpace.create(platform().anonymous(), "bench", "Bench");
    }

    /** Sends a load to the gateway. */
    public MeasuredLoad load(
            String what, double rate, Duration duration, LongFunction<PlannedRequest> plan) {
        return load(what, platform().gateway(), rate, duration, plan);
    }

    /** Sends a load to {@code target}, measures its cost and prints a line about it. */
    public MeasuredLoad load(
            String what,
            URI target,
            double rate,
            Duration duration,
            LongFunction<PlannedRequest> plan) {
        try (OpenLoop generator = new OpenLoop(target)) {
            return load(what, generator, rate, duration, plan);
        }
    }

    /** Repeats the load until the JIT compilers are nearly idle. */
    public void warmUp(double rate, Duration round, LongFunction<PlannedRequest> plan) {
        WarmUp.until(
                () -> CompilerTime.of(pids().values()),
                warmUpLimit,
                () -> load("warm-up", rate, round, plan));
    }

    /** Sends a load with an existing generator, which stays open. */
    public MeasuredLoad load(
            String what,
            OpenLoop generator,
            double rate,
            Duration duration,
            LongFunction<PlannedRequest> plan) {
        CpuTime before = CpuTime.of(pids());
        CompilerTime compiling = CompilerTime.of(pids().values());
        MachineTicks machine = MachineTicks.now();
        LoadResult result = generator.run(rate, duration, plan);
        MeasuredLoad loaded =
                new MeasuredLoad(
                        result,
                        CpuTime.of(pids()).since(before),
                        MachineTicks.now().shareSince(machine),
                        CompilerTime.of(pids().values()).shareSince(compiling));
        loaded.print(what);
        return loaded;
    }

    public BenchmarkResult result() {
        return figures.result();
    }

    @Override
    public void close() {
        if (platform != null) {
            platform.close();
        }
    }

    private Map<String, Long> pids() {
        return platform == null ? Map.of() : platform.processes();
    }
}
