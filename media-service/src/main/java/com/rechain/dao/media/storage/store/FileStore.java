package com.rechain.dao.media.storage.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores files by name, shared by all instances of the service.
 *
 * <p>A name has at most 200 characters and consists of segments separated by {@code /}. A segment
 * has lower-case letters, digits, {@code .}, {@code _} and {@code -}, and begins with a letter or
 * digit. Other names cause an {@link IllegalArgumentException}.
 *
 * <p>All methods block. They throw {@link StoreException} if the storage can't be used.
 */
public interface FileStore {
    /** Stores a file, atomically replacing one with the same name. */
    void put(String name, Path content);

    /** Stores a small file, as {@link #put(String, Path)} does. */
    void put(String name, byte[] content);

    /** Opens a file; empty if there is none. The caller closes it. */
    Optional<StoredFile> read(String name);

    boolean exists(String name);

    /** Deletes a file, if it exists. */
    void delete(String name);

    /**
     * All files whose names begin with {@code folder} and a {@code /}, in no order. The caller
     * closes the stream.
     */
    Stream<Entry> list(String folder);

    /** A file in a list. */
    record Entry(String name, long length) {}

    /** An open file with its length. */
    record StoredFile(long length, InputStream content) implements AutoCloseable {
        @Override
        public void close() {
            try {
                content.close();
            } catch (IOException e) {
                // Harmless, because the file was only read.
            }
        }
    }
}
