package com.rechain.dao.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Makes a temporary folder in memory, if there is room. The tests of restores create and drop
 * thousands of tables, and on a disk each waits for several flushes.
 */
final class MemoryFolder implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long NEEDED_BYTES = 4L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
            throws IOException {
        return Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > NEEDED_BYTES
                ? Files.createTempDirectory(MEMORY, "dao-backup-")
                : Files.createTempDirectory("dao-backup-");
    }
}
