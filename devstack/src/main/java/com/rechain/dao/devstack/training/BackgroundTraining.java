package com.rechain.dao.devstack.training;

import com.rechain.dao.devstack.fleet.AotCache;
import com.rechain.dao.devstack.fleet.Training;
import com.rechain.dao.devstack.process.BackgroundPriority;
import com.rechain.dao.devstack.process.ChildProcess;
import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.devstack.process.QuickJvm;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Trains the services in the background while a platform runs, with idle processor time. The next
 * start is then faster.
 */
public final class BackgroundTraining implements AutoCloseable {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    /** Memory for a second platform, with a reserve for other programs. */
    private static final long MEMORY_KIB = 3L << 20;

    private final ChildProcess process;
    private boolean closed;

    /**
     * @param isWanted false if it must never start
     */
    public BackgroundTraining(Workspace workspace, boolean isWanted) {
        closed = !isWanted;
        List<String> command =
                QuickJvm.command(
                        "-Xmx128m",
                        "-Djava.awt.headless=true",
                        "-Ddao.root=" + workspace.root(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        TrainCommand.class.getName());
        process =
                new ChildProcess(
                        new ProcessSpec(
                                "training",
                                command,
                                Map.of(BackgroundPriority.VARIABLE, "true"),
                                workspace.root(),
                                // A separate folder, because this process is not part of the
                                // platform.
                                workspace.state().resolve("training")));
    }

    /**
     * Whether a service has no AOT cache yet and there is enough memory for a second platform.
     * Never with containers, which would not get the low priority.
     */
    public static boolean isOfUse(Workspace workspace) {
        return workspace.containers().isEmpty()
                && !AotCache.existsForAll(workspace.root(), Training.FULL)
                && availableKib() >= MEMORY_KIB;
    }

    /** Begins the training. Returns false if it is not wanted, or was closed before. */
    public synchronized boolean start() {
        if (!closed) {
            process.start();
        }
        return !closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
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
