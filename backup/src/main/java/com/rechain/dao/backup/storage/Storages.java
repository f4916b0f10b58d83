package com.rechain.dao.backup.storage;

import java.nio.file.Path;

/** Opens a folder or an S3 bucket as a {@link Storage}. */
public final class Storages {
    private Storages() {}

    public static Storage folder(Path folder) {
        return new FolderStorage(folder);
    }

    /**
     * The objects of an S3 bucket whose keys begin with a prefix.
     *
     * @param prefix such as {@code backups/}; may be empty
     */
    public static Storage bucket(S3Access access, String bucket, String prefix) {
        return new BucketStorage(access, bucket, prefix, MultipartUpload.PART_SIZE);
    }
}
