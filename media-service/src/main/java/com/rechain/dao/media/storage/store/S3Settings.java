package com.rechain.dao.media.storage.store;

import java.net.URI;
import java.util.Optional;

/**
 * Where a bucket is.
 *
 * @param prefix what the names of all objects begin with, such as {@code media/}; may be empty
 * @param endpoint the address of the storage, if it is not that of AWS
 * @param isPathStyle whether the bucket is in the path of the address, and not in its host name
 * @param keys empty to use what the environment provides, such as the role of a pod
 */
public record S3Settings(
        String bucket,
        String prefix,
        String region,
        Optional<URI> endpoint,
        boolean isPathStyle,
        Optional<Keys> keys) {
    /** An access key with its secret. */
    public record Keys(String access, String secret) {
        @Override
        public String toString() {
            return access;
        }
    }
}
