package com.rechain.dao.media.upload;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An upload that arrives in parts.
 *
 * @param spaceId null for a profile picture
 * @param length of the whole file
 * @param hash the hash of the resulting file; null until the upload is complete
 */
record PartialUpload(
        UUID id,
        UUID accountId,
        @Nullable UUID spaceId,
        String name,
        long length,
        @Nullable String hash) {}
