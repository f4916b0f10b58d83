package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The events about spaces that other services receive. */
sealed interface SpaceEvent {

    record Created(
            UUID spaceId,
            String slug,
            String name,
            Visibility visibility,
            UUID ownerId,
            Instant createdAt)
            implements SpaceEvent {
        static final String TYPE = "space.created.v1";
    }

    /**
     * The name, description, pictures or visibility of a space have changed, or it was closed or
     * opened again. The {@code version} grows with every change, so that consumers can ignore older
     * events.
     *
     * @param logo the key of a picture; null if there is none
     * @param cover the key of a picture; null if there is none
     * @param closedReason why the space is closed; null if it is open
     */
    record SettingsChanged(
            UUID spaceId,
            String slug,
            String name,
            @Nullable String logo,
            @Nullable String cover,
            Visibility visibility,
            @Nullable String closedReason,
            int weightDecimals,
            long version,
            Instant changedAt)
            implements SpaceEvent {
        static final String TYPE = "space.settings-changed.v1";
    }
}
