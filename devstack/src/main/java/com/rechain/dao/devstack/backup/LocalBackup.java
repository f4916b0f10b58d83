package com.rechain.dao.devstack.backup;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.workspace.BackingMode;
import com.rechain.dao.devstack.workspace.Workspace;
import java.lang.ProcessBuilder.Redirect;

/** The databases of {@code ./dao up}, for a backup. Starts them if the platform does not run. */
final class LocalBackup implements AutoCloseable {
    private final Workspace workspace;
    private final BackingServices backing;
    private final boolean startedServers;

    LocalBackup(Workspace workspace, boolean wantsContainers, Progress progress) {
        this.workspace = workspace;
        this.backing = BackingMode.of(workspace, wantsContainers).servers(workspace);
        this.startedServers = !workspace.isRunning();
        if (startedServers) {
            backing.start(progress);
        }
    }

    BackingServices backing() {
        return backing;
    }

    /** Runs the backup program in this terminal. Returns its exit code. */
    int run(String... arguments) {
        return new BackupProgram(workspace.root(), backing, workspace.state().resolve("media"))
                .run(Redirect.INHERIT, arguments);
    }

    @Override
    public void close() {
        if (startedServers) {
            backing.close();
        }
    }
}
