package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import picocli.CommandLine.Command;

/**
 * Stops the platform from another terminal, and ends processes and containers that a crashed
 * launcher left running.
 */
@Command(name = "down", description = "Stops the platform and keeps its data.")
final class DownCommand extends ConsoleCommand {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration TERM_LIMIT = Duration.ofSeconds(10);

    @Override
    public Integer call() {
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
        boolean wasRunning = launcherStopped || removed || !leftovers.isEmpty();
        console().print(wasRunning ? "Stopped." : "Nothing is running.");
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
