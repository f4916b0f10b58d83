package com.rechain.dao.media.storage.store;

import java.nio.file.Path;
import java.util.UUID;

/**
 * Keeps the parts of an upload that is not complete. The parts lie in the shared storage, so every
 * instance can continue.
 */
public interface UploadParts {
    /** How many bytes are stored, from the first one without a gap. 0 if there is nothing. */
    long length(UUID uploadId);

    /**
     * Stores the next part. The same part may come again, also at the same time and with another
     * length, as after a lost connection.
     *
     * @param offset where the part begins: at most {@link #length}
     */
    void append(UUID uploadId, long offset, Path part);

    /** Writes the parts to {@code target}, which must not exist. Returns the number of bytes. */
    long join(UUID uploadId, Path target);

    /** Deletes all parts. */
    void delete(UUID uploadId);
}
