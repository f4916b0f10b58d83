package com.rechain.dao.devstack.process;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A child process of the launcher. It is found by its pid file, so another launcher or class loader
 * can control it too.
 */
public final class ChildProcess {
    /** The text for {@link #failure} when a process exits before it is ready. */
    public static final String ENDED = "ended during the start";

    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);
    private static final FrozenProcesses FROZEN = FrozenProcesses.ofThisRun();

    private final ProcessSpec spec;
    private final PidFile pidFile;
    private final CompletableFuture<ChildProcess> exit = new CompletableFuture<>();
    private volatile long logBegin;

    public ChildProcess(ProcessSpec spec) {
        this.spec = spec;
        this.pidFile = new PidFile(spec.pidFile());
    }

    public String name() {
        return spec.name();
    }

    /** The log, starting where this object last started the process. */
    public LogFile log() {
        return new LogFile(spec.logFile(), logBegin);
    }

    /** Completes when a process that this object has started ends, for whatever reason. */
    CompletableFuture<ChildProcess> exit() {
        return exit;
    }

    /** The process, if it is running. */
    public Optional<ProcessHandle> handle() {
        return pidFile.process();
    }

    public boolean alive() {
        return handle().isPresent();
    }

    public long pid() {
        return running().pid();
    }

    /**
     * Starts the program, which appends its output to its log file. Does nothing if it is already
     * running.
     */
    public void start() {
        if (alive()) {
            return;
        }
        try {
            Files.createDirectories(spec.logFile().toAbsolutePath().getParent());
            Files.createDirectories(spec.workingDirectory());
            logBegin = Files.exists(spec.logFile()) ? Files.size(spec.logFile()) : 0;
            OrphanGuard.watch(pidFile.path());
            Process process = builder().start();
            pidFile.write(process.toHandle());
            var _ = process.onExit().thenRun(() -> exit.complete(this));
        } catch (IOException e) {
            throw new LaunchException(
                    "Failed to start %s: %s".formatted(name(), e.getMessage()), e);
        }
    }

    /** Terminates the process, and kills it if that takes longer than {@code limit}. */
    public void stop(Duration limit) {
        handle().ifPresent(process -> {
            resume(process);
            process.destroy();
            if (!awaitExit(process, limit)) {
                process.destroyForcibly();
                awaitExit(process, KILL_LIMIT);
            }
        });
        pidFile.delete();
    }

    /** Kills the process, as a crash would. */
    public void kill() {
        handle().ifPresent(process -> {
            process.destroyForcibly();
            awaitExit(process, KILL_LIMIT);
        });
        pidFile.delete();
    }

    /** Freezes the process: its connections stay open, but it does not respond. */
    public void pause() {
        ProcessHandle process = running();
        FROZEN.add(process);
        Signal.STOP.sendTo(process);
    }

    public void resume() {
        resume(running());
    }

    /**
     * An exception with the name of the process, what happened to it, and the last lines of its
     * log.
     */
    public LaunchException failure(String event) {
        return new LaunchException("%s %s. %s".formatted(name(), event, log().quote()));
    }

    private static void resume(ProcessHandle process) {
        FROZEN.remove(process);
        Signal.CONT.sendTo(process);
    }

    private ProcessHandle running() {
        return handle().orElseThrow(() -> failure("is not running"));
    }

    private ProcessBuilder builder() throws IOException {
        List<String> command = new ArrayList<>(shieldFromTerminal());
        command.addAll(BackgroundPriority.wrap(spec.command(), spec.environment()));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(spec.workingDirectory().toFile())
                        .redirectErrorStream(true)
                        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(spec.logFile().toFile()));
        builder.environment().putAll(spec.environment());
        return builder;
    }

    /**
     * Ctrl-C must reach only the launcher, which then stops its children in the right order. So
     * each child gets its own session or, without setsid (macOS), ignores the signal.
     */
    private static List<String> shieldFromTerminal() {
        return onPath("setsid")
                .map(setsid -> List.of(setsid.toString()))
                .orElse(List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh"));
    }

    private static Optional<Path> onPath(String program) {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return List.of(path.split(File.pathSeparator)).stream()
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static boolean awaitExit(ProcessHandle process, Duration limit) {
        try {
            process.onExit().get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new UncheckedIOException(new IOException(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
