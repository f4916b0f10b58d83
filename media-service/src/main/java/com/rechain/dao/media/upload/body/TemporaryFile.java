package com.rechain.dao.media.upload.body;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary file for an upload that is being received. Closing deletes it. */
public final class TemporaryFile implements AutoCloseable {
    private final Path folder;

    public TemporaryFile() {
        try {
            folder = Files.createTempDirectory("upload");
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to create a temporary folder", e);
        }
    }

    /** There is no file at this path until one is written. */
    public Path path() {
        return folder.resolve("file");
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(path());
            Files.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to delete a temporary file", e);
        }
    }
}
