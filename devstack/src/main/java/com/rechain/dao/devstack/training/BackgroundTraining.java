package com.rechain.dao.devstack.training;

import com.rechain.dao.devstack.fleet.AotCache;
import com.rechain.dao.devstack.fleet.AotCacheKind;
import com.rechain.dao.devstack.process.BackgroundPriority;
import com.rechain.dao.devstack.process.ChildProcess;
import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.devstack.process.QuickJvm;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Trains the services in the background while a platform runs, with idle processor time. The next
 * start is then faster.
 */
public final class BackgroundTraining implements AutoCloseable {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    /** Memory for a second platform, with a reserve for other programs. */
    private static final long MEMORY_KIB = 3L << 20;

    private static final int ATTEMPTS = 3;

    private final BooleanSupplier isTrained;
    private final Duration pause;
    private final ChildProcess process;
    private final CountDownLatch closed = new CountDownLatch(1);

    public BackgroundTraining(Workspace workspace) {
        this(
                spec(workspace),
                () -> AotCache.existsForAll(workspace.root(), AotCacheKind.FULL),
                Duration.ofMinutes(2));
    }

    /**
     * @param pause the delay before a retry, in which the machine may become idle
     */
    BackgroundTraining(ProcessSpec spec, BooleanSupplier isTrained, Duration pause) {
        this.isTrained = isTrained;
        this.pause = pause;
        this.process = new ChildProcess(spec);
    }

    private static ProcessSpec spec(Workspace workspace) {
        return new ProcessSpec(
                "training",
                QuickJvm.command(
                        "-Xmx128m",
                        "-Djava.awt.headless=true",
                        "-Ddao.root=" + workspace.root(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        TrainCommand.class.getName()),
                Map.of(BackgroundPriority.VARIABLE, "true"),
                workspace.root(),
                // A separate folder, because this process is not part of the platform.
                workspace.state().resolve("training"));
    }

    /**
     * Whether a service has no AOT cache yet and there is enough memory for a second platform.
     * Always false with containers, because they would not run at low priority.
     */
    public static boolean shouldRun(Workspace workspace) {
        return workspace.containers().isEmpty()
                && !AotCache.existsForAll(workspace.root(), AotCacheKind.FULL)
                && availableKib() >= MEMORY_KIB;
    }

    /** Trains with retries and prints the outcome. Returns when done or closed. */
    public void run(Console console) throws InterruptedException {
        console.print("  Training the services in the background, with idle processor time");
        for (int attempt = 1; runAttempt(); attempt++) {
            if (isTrained.getAsBoolean()) {
                console.print(
                        "  The services are trained. For full speed, stop ./dao up and start it again");
                return;
            }
            String failure =
                    "  The training failed, as it can on a busy machine; see "
                            + process.log().path();
            if (attempt == ATTEMPTS) {
                console.print(failure + ". The next ./dao up tries again; ./dao train does so now");
                return;
            }
            console.print(failure + ". It is tried again shortly");
            if (closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }

    /** Runs one attempt. Returns false if the training was closed before or meanwhile. */
    private boolean runAttempt() {
        start().ifPresent(running -> running.onExit().join());
        return closed.getCount() > 0;
    }

    private synchronized Optional<ProcessHandle> start() {
        if (closed.getCount() > 0) {
            process.start();
        }
        return process.handle();
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        process.stop(STOP_LIMIT);
    }

    private static long availableKib() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/meminfo"))) {
            return lines.filter(line -> line.startsWith("MemAvailable:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(0);
        } catch (IOException _) {
            return 0;
        }
    }
}
