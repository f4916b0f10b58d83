package com.rechain.dao.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;

/** Holds files by name. Parts of a name are separated by {@code /}. */
public interface Storage extends AutoCloseable {
    static Storage folder(Path folder) {
        return new FolderStorage(folder);
    }

    /**
     * The objects whose keys begin with {@code prefix}, such as {@code backups/}; it may be empty.
     */
    static Storage bucket(S3Access access, String bucket, String prefix) {
        return new BucketStorage(access, bucket, prefix, MultipartUpload.PART_SIZE);
    }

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
