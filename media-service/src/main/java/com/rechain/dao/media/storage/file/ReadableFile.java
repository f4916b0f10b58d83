package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.file.FileKey;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A file that can be read, by those who see its space.
 *
 * @param id names its content in the storage
 * @param spaceId null for a picture of a person
 * @param isOpen whether everyone may read it who has its address
 */
public record ReadableFile(
        UUID id, FileKey key, @Nullable UUID spaceId, String name, boolean isOpen) {}
