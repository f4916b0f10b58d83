package com.rechain.dao.perf.platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A folder that is deleted with its contents when it is closed. */
public record TemporaryFolder(Path path) implements AutoCloseable {
    @Override
    public void close() {
        deleteIf(_ -> true);
    }

    /** Deletes everything except one subfolder. */
    public void deleteAllExcept(String kept) {
        Path rest = path.resolve(kept);
        deleteIf(file -> !file.startsWith(rest) && !rest.startsWith(file));
    }

    private void deleteIf(Predicate<Path> condition) {
        if (!Files.isDirectory(path)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(path)) {
            // Files before their folders.
            for (Path file : tree.filter(condition).sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
