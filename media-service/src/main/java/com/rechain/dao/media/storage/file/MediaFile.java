package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.file.FileKey;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A file that was uploaded.
 *
 * @param id names its content in the storage
 * @param spaceId null for a profile picture
 * @param uploaderId null after the account was closed
 * @param contentType of the received file
 * @param bytes the length of the received file
 */
public record MediaFile(
        UUID id,
        FileKey key,
        @Nullable UUID spaceId,
        @Nullable UUID uploaderId,
        String name,
        String contentType,
        long bytes,
        FileState state,
        Instant createdAt) {
    public FileKind kind() {
        return key.picture() == null ? FileKind.DOCUMENT : FileKind.PICTURE;
    }
}
