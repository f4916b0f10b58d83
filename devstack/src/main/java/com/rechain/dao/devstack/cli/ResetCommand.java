package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.devstack.launch.Folders;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import picocli.CommandLine.Command;

/** Deletes all data of the platform on this machine. */
@Command(name = "reset", description = "Deletes all data of the stopped platform.")
final class ResetCommand extends ConsoleCommand {

    @Override
    public Integer call() {
        Workspace workspace = Workspace.here();
        workspace.requireStopped();
        if (workspace.containers().isPresent() && !Docker.answers()) {
            throw new LaunchException(
                    "The data are in volumes of Docker, which does not answer. Start it; if it is gone for good, delete the folder .dao.");
        }
        workspace.containers().ifPresent(Containers::deleteData);
        Folders.delete(workspace.state());
        console().print("All data deleted.");
        return 0;
    }
}
