package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.file.FileKey;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A file that can be served to users who may see its space.
 *
 * @param id names its content in the storage
 * @param spaceId null for a profile picture
 * @param isPublic whether anyone with its URL may read it
 */
public record ReadableFile(
        UUID id, FileKey key, @Nullable UUID spaceId, String name, boolean isPublic) {}
