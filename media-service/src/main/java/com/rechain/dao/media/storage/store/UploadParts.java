package com.rechain.dao.media.storage.store;

import java.nio.file.Path;
import java.util.UUID;

/** Stores the parts of an incomplete upload in shared storage, so any instance can resume. */
public interface UploadParts {
    /** The number of contiguous bytes stored from the start; 0 if there are none. */
    long length(UUID uploadId);

    /**
     * Stores the next part. After a lost connection the same part may arrive again, even
     * concurrently and with another length.
     *
     * @param offset where the part begins: at most {@link #length}
     */
    void append(UUID uploadId, long offset, Path part);

    /** Writes the parts to {@code target}, which must not exist. Returns the number of bytes. */
    long join(UUID uploadId, Path target);

    void delete(UUID uploadId);
}
