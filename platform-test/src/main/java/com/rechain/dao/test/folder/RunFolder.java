package com.rechain.dao.test.folder;

import com.rechain.dao.devstack.launch.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The folder for the servers of a test run. It is kept for its logs, until a later run deletes it.
 */
public final class RunFolder {
    private static final String PREFIX = "backing-";

    private RunFolder() {}

    /** The folder of this JVM. Deletes the folders of JVMs that have ended. */
    public static Path create() {
        Path target = Path.of("target").toAbsolutePath();
        sweep(target);
        return target.resolve(PREFIX + ProcessHandle.current().pid());
    }

    static void sweep(Path target) {
        if (!Files.isDirectory(target)) {
            return;
        }
        try (Stream<Path> folders = Files.list(target)) {
            folders.filter(RunFolder::stale).toList().forEach(Folders::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean stale(Path folder) {
        String name = folder.getFileName().toString();
        return name.matches(PREFIX + "\\d+")
                && ProcessHandle.of(Long.parseLong(name.substring(PREFIX.length()))).isEmpty();
    }
}
