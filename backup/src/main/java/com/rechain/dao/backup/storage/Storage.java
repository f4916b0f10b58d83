package com.rechain.dao.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Holds files by name. Parts of a name are separated by {@code /}. */
public interface Storage extends AutoCloseable {
    /** Calls {@code action} with the name of each file, in no particular order. */
    void forEachName(NameAction action) throws IOException;

    /** Receives a name. */
    @FunctionalInterface
    interface NameAction {
        void accept(String name) throws IOException;
    }

    /** Opens a file; empty if there is none. */
    Optional<InputStream> read(String name) throws IOException;

    /** Starts writing a file. Once complete, it replaces any file with the same name. */
    PendingFile write(String name) throws IOException;

    void delete(String name) throws IOException;

    @Override
    default void close() {}
}
