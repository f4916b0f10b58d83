package com.rechain.dao.devstack.embedded;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.launch.ResourceFiles;
import com.rechain.dao.devstack.process.LogFile;
import com.rechain.dao.devstack.process.ProcessSpec;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A MariaDB server with its own data folder. */
final class MariaDb {
    private static final String ADMIN = "root";

    private final String name;
    private final Path state;
    private final Path home;
    private final DatabaseAccount admin;
    private final Database database;

    /**
     * @param group the group of the configuration file that applies: {@code primary} or {@code
     *     replica}
     * @param home the folder with MariaDB's {@code bin} and {@code share}
     */
    MariaDb(String group, Path state, Path home, int port, Secrets secrets) {
        this.name = "mariadb-" + group;
        this.state = state.toAbsolutePath();
        this.home = home;
        this.admin = new DatabaseAccount(ADMIN, secrets.value("db.root"));
        List<String> command = new ArrayList<>(program());
        // MariaDB expects the file first, then the suffix, then all other options.
        command.add(2, "--defaults-group-suffix=-" + group);
        command.add("--port=" + port);
        ProcessSpec spec = new ProcessSpec(name, command, Map.of(), folder(), this.state);
        // A method reference, because the server and the database need each other.
        this.database = new Database(new ProcessServer(spec, port, this::answers), admin);
    }

    Database database() {
        return database;
    }

    /**
     * Creates the data folder if it is missing. Atomic, so that an interrupted attempt leaves no
     * incomplete folder.
     */
    void prepare() {
        try {
            Files.createDirectories(temporary());
            Files.writeString(configuration(), ResourceFiles.text(getClass(), "mariadb.cnf"));
            if (Files.notExists(data())) {
                Path unfinished = Files.createTempDirectory(folder(), "data");
                bootstrap(unfinished);
                Files.move(unfinished, data());
            }
        } catch (IOException e) {
            throw new LaunchException(
                    "Failed to create the data folder of %s: %s".formatted(name, e.getMessage()),
                    e);
        }
    }

    private boolean answers() {
        return database.answers();
    }

    private void bootstrap(Path target) throws IOException {
        Path script = Files.writeString(target.resolveSibling("bootstrap.sql"), bootstrapSql());
        File log = folder().resolve("bootstrap.log").toFile();
        List<String> command = new ArrayList<>(program());
        command.replaceAll(
                option -> option.startsWith("--datadir") ? "--datadir=" + target : option);
        command.add("--bootstrap");
        try {
            Process process =
                    new ProcessBuilder(command)
                            .redirectInput(script.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(log)
                            .start();
            if (process.waitFor() != 0) {
                throw new LaunchException(
                        "Failed to create the data folder of %s. %s"
                                .formatted(name, new LogFile(log.toPath()).quote()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LaunchException("Interrupted while creating a data folder.", e);
        } finally {
            Files.delete(script);
        }
    }

    /**
     * Creates MariaDB's system tables, and replaces the accounts without a password by one with a
     * password.
     */
    private String bootstrapSql() throws IOException {
        return """
        CREATE DATABASE mysql;
        USE mysql;
        SET @auth_root_socket = NULL;
        %s
        %s
        DELETE FROM global_priv;
        FLUSH PRIVILEGES;
        CREATE USER '%s'@'127.0.0.1' IDENTIFIED BY '%s';
        GRANT ALL PRIVILEGES ON *.* TO '%s'@'127.0.0.1' WITH GRANT OPTION;
        """
                .formatted(
                        share("mariadb_system_tables.sql"),
                        share("mariadb_system_tables_data.sql"),
                        admin.name(),
                        admin.password(),
                        admin.name());
    }

    private String share(String file) throws IOException {
        return Files.readString(home.resolve("share").resolve(file), StandardCharsets.UTF_8);
    }

    private List<String> program() {
        return List.of(
                home.resolve("bin/mariadbd").toString(),
                "--defaults-file=" + configuration(),
                "--basedir=" + home,
                "--lc-messages-dir=" + home.resolve("share"),
                "--datadir=" + data(),
                // Not shared, because a server deletes all files in this folder when it starts.
                "--tmpdir=" + temporary(),
                // MariaDB only runs as root with this option.
                "--user=" + System.getProperty("user.name"));
    }

    private Path folder() {
        return state.resolve(name);
    }

    private Path data() {
        return folder().resolve("data");
    }

    private Path temporary() {
        return folder().resolve("tmp");
    }

    private Path configuration() {
        return folder().resolve("mariadb.cnf");
    }
}
