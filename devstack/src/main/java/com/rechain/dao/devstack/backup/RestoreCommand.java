package com.rechain.dao.devstack.backup;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup to the stopped platform on this machine. */
@Command(name = "restore", description = "Restores a backup to the stopped platform.")
public final class RestoreCommand extends ConsoleCommand {
    private static final String REPLACE = "--replace";

    @Parameters(paramLabel = "<file>", description = "The backup.")
    @SuppressWarnings("NullAway.Init")
    private String file;

    @Option(names = REPLACE, description = "Deletes the data that are there.")
    private boolean replace;

    @Option(
            names = "--containers",
            description = "Restores to servers in Docker, as a backup of MySQL needs.")
    private boolean containers;

    @Override
    public Integer call() throws SQLException, IOException {
        Workspace workspace = Workspace.here();
        workspace.requireStopped();
        Console console = console();
        try (LocalBackup local = new LocalBackup(workspace, containers, console)) {
            int result = replace ? local.run("restore", file, REPLACE) : local.run("restore", file);
            if (result == 0) {
                updateDemoMarker(workspace, local.backing().primary());
                console.print(
                        Files.exists(workspace.demoMarker())
                                ? "./dao up starts the platform."
                                : "./dao up --no-demo starts the platform.");
            }
            return result;
        }
    }

    /** Sets the demo marker if the backup has demo data, so they are not seeded twice. */
    private static void updateDemoMarker(Workspace workspace, Database database)
            throws SQLException, IOException {
        Files.deleteIfExists(workspace.demoMarker());
        Files.deleteIfExists(workspace.tokenDemoMarker());
        try (Connection connection = database.connect();
                PreparedStatement select =
                        connection.prepareStatement(
                                "SELECT 1 FROM users.account WHERE handle = ?")) {
            select.setString(1, DemoScript.shipped().signIn().operator());
            try (ResultSet row = select.executeQuery()) {
                if (row.next()) {
                    Files.createFile(workspace.demoMarker());
                }
            }
        }
    }
}
