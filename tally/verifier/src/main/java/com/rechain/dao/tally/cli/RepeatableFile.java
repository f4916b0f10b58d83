package com.rechain.dao.tally.cli;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A file that can be read more than once. Data from a pipe is stored in a temporary file until this
 * is closed.
 */
record RepeatableFile(Path path, boolean temporary) implements Closeable {

    static RepeatableFile of(Path path) throws IOException {
        if (Files.isRegularFile(path)) {
            return new RepeatableFile(path, false);
        }
        try (InputStream once = Files.newInputStream(path)) {
            RepeatableFile kept =
                    new RepeatableFile(Files.createTempFile("vote-file-", ".json"), true);
            try {
                Files.copy(once, kept.path(), StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                kept.close();
                throw e;
            }
            return kept;
        }
    }

    InputStream open() throws IOException {
        return Files.newInputStream(path);
    }

    @Override
    public void close() throws IOException {
        if (temporary) {
            Files.delete(path);
        }
    }
}
