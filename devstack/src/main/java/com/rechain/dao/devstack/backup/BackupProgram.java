package com.rechain.dao.devstack.backup;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.SchemaRole;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The backup program as a child process, with the settings of a platform on this machine. */
public final class BackupProgram {
    private static final String MAIN = "com.rechain.dao.backup.BackupMain";

    private final Path root;
    private final BackingServices backing;
    private final Path files;

    /**
     * @param root the repository, which contains the built program
     * @param files the folder of uploaded files
     */
    public BackupProgram(Path root, BackingServices backing, Path files) {
        this.root = root;
        this.backing = backing;
        this.files = files;
    }

    /** Runs the program, e.g. with {@code backup monday.zip}; returns its exit code. */
    public int run(Redirect output, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of("-Xms32m", "-Xmx384m", "-XX:+UseSerialGC", "-cp", classPath(), MAIN));
        command.addAll(List.of(arguments));
        ProcessBuilder program =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output);
        program.environment().putAll(environment());
        try {
            return program.start().waitFor();
        } catch (IOException e) {
            throw new LaunchException("Failed to start the backup program: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LaunchException("Interrupted during a backup.", e);
        }
    }

    private Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>();
        for (Schema schema : Schema.values()) {
            DatabaseAccount owner = SchemaRole.OWNER.accountIn(schema, backing.secrets());
            String prefix = "DAO_BACKUP_" + schema.name();
            variables.put(prefix + "_URL", backing.primary().jdbcUrl(schema));
            variables.put(prefix + "_USERNAME", owner.name());
            variables.put(prefix + "_PASSWORD", owner.password());
        }
        variables.put("DAO_KAFKA_BOOTSTRAP", backing.kafka().address());
        variables.put("DAO_REDIS_URL", "redis://" + backing.redis().address());
        variables.put("DAO_MEDIA_STORE", "folder");
        variables.put("DAO_MEDIA_FOLDER", files.toAbsolutePath().toString());
        return variables;
    }

    private String classPath() {
        Path target = root.resolve("backup/target");
        try {
            return target.resolve("classes")
                    + ":"
                    + Files.readString(target.resolve("runtime.classpath")).strip();
        } catch (IOException e) {
            throw new LaunchException("The module backup is not built.", e);
        }
    }
}
