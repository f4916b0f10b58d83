package com.rechain.dao.media.storage.store;

import java.net.URI;
import java.util.Optional;

/**
 * The connection settings of an S3 bucket.
 *
 * @param prefix the prefix of all object names, such as {@code media/}; may be empty
 * @param endpoint the URL of the storage; empty for AWS
 * @param isPathStyle whether the bucket name is in the URL's path instead of its host name
 * @param keys empty to use the environment's credentials, such as the role of a pod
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
