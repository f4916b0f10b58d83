package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.Workspace;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Stops the platform from another terminal, and ends processes and containers that a crashed
 * launcher left running.
 */
@Command(name = "down", description = "Stops the platform and keeps its data.")
final class DownCommand implements Callable<Integer> {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration TERM_LIMIT = Duration.ofSeconds(10);

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the call
    private CommandSpec spec;

    @Override
    public Integer call() {
        Console console = new Console(spec.commandLine().getOut());
        Workspace workspace = Workspace.here();
        boolean launcherStopped =
                workspace.launcher().process().map(this::stopLauncher).orElse(false);
        Map<String, ProcessHandle> leftovers = workspace.children();
        terminate(leftovers.values());
        leftovers.keySet().forEach(name -> workspace.pidFile(name).delete());
        workspace.launcher().delete();
        boolean removed =
                workspace
                        .containers()
                        .filter(_ -> Docker.answers())
                        .map(Containers::remove)
                        .orElse(false);
        console.print(
                launcherStopped || removed || !leftovers.isEmpty()
                        ? "Stopped."
                        : "Nothing is running.");
        return 0;
    }

    private boolean stopLauncher(ProcessHandle launcher) {
        launcher.destroy();
        if (!Await.until(LIMIT, () -> !launcher.isAlive())) {
            launcher.destroyForcibly();
        }
        return true;
    }

    private static void terminate(Collection<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
        if (!Await.until(TERM_LIMIT, () -> processes.stream().noneMatch(ProcessHandle::isAlive))) {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
        if (!Await.until(TERM_LIMIT, () -> processes.stream().noneMatch(ProcessHandle::isAlive))) {
            throw new LaunchException("Some processes could not be stopped.");
        }
    }
}
