package com.rechain.dao.media.storage.space;

import com.rechain.dao.platform.file.FileKey;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a space that this service stores.
 *
 * @param closed whether operators of the platform have closed it; it gets no new files then
 * @param logo the hash of a picture; null if there is none
 * @param cover the hash of a picture; null if there is none
 */
public record KnownSpace(
        UUID id,
        Visibility visibility,
        boolean closed,
        @Nullable String logo,
        @Nullable String cover) {

    /**
     * Converts a space as user-service describes it.
     *
     * @param visibility the name of the visibility in user-service
     * @param logo the key of a picture; null if there is none
     * @param cover the key of a picture; null if there is none
     */
    public static KnownSpace of(
            UUID id,
            String visibility,
            boolean closed,
            @Nullable String logo,
            @Nullable String cover) {
        return new KnownSpace(id, Visibility.of(visibility), closed, hash(logo), hash(cover));
    }

    private static @Nullable String hash(@Nullable String key) {
        return Optional.ofNullable(key).flatMap(FileKey::parse).map(FileKey::hash).orElse(null);
    }
}
