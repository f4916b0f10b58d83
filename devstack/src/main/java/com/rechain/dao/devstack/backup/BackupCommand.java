package com.rechain.dao.devstack.backup;

import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import java.nio.file.Files;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Backs up the platform on this machine, whether it runs or not. */
@Command(name = "backup", description = "Backs up the platform.")
public final class BackupCommand extends ConsoleCommand {
    private static final String FOLDER = "backups/";

    @Parameters(
            arity = "0..1",
            paramLabel = "<file>",
            description = "Where to write it; by default a new file in backups/.")
    private Optional<String> file = Optional.empty();

    @Override
    public Integer call() {
        Workspace workspace = Workspace.here();
        if (Files.notExists(workspace.state())) {
            throw new LaunchException("There are no data yet; ./dao up starts the platform.");
        }
        Console console = console();
        if (workspace.hasChain()) {
            console.print(
                    "A backup does not include the local chain. To keep it, copy .dao/anvil after ./dao down.");
        }
        try (LocalBackup local = new LocalBackup(workspace, false, console)) {
            return local.run("backup", file.orElse(workspace.root().resolve(FOLDER) + "/"));
        }
    }
}
