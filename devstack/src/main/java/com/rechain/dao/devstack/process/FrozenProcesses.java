package com.rechain.dao.devstack.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records which processes a test has frozen on purpose, one file each, so that a disturbed test run
 * does not resume them. The run passes the folder in {@value #VARIABLE}. Without that variable,
 * nothing is written.
 */
public record FrozenProcesses(Optional<Path> folder) {
    public static final String VARIABLE = "DAO_FROZEN_PROCESSES";

    static FrozenProcesses ofThisRun() {
        return new FrozenProcesses(Optional.ofNullable(System.getenv(VARIABLE)).map(Path::of));
    }

    public void add(ProcessHandle process) {
        folder.ifPresent(existing -> {
            try {
                Files.writeString(file(existing, process), "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    public void remove(ProcessHandle process) {
        folder.ifPresent(existing -> {
            try {
                Files.deleteIfExists(file(existing, process));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    public boolean contains(ProcessHandle process) {
        return folder.map(existing -> Files.exists(file(existing, process))).orElse(false);
    }

    private static Path file(Path folder, ProcessHandle process) {
        return folder.resolve(Long.toString(process.pid()));
    }
}
