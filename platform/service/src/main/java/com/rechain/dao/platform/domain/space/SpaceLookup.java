package com.rechain.dao.platform.domain.space;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.domain.weight.WeightScale;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of asking user-service for a space. */
public sealed interface SpaceLookup {
    /**
     * The space exists.
     *
     * @param closedReason why operators of the platform have closed it; null if it is open
     * @param logo the key of a picture, like {@code cover}; null if there is none
     * @param updatedAt null if an older release of user-service answers
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Known(
            UUID id,
            String slug,
            String name,
            String visibility,
            @Nullable String closedReason,
            @Nullable String logo,
            @Nullable String cover,
            @Nullable Instant updatedAt,
            @Nullable Integer weightDecimals,
            @Nullable String weightUnit)
            implements SpaceLookup {
        public boolean isClosed() {
            return closedReason != null;
        }

        public WeightScale scale() {
            return new WeightScale(Objects.requireNonNullElse(weightDecimals, 0), weightUnit);
        }
    }

    /** There is no such space. */
    record NoSuchSpace() implements SpaceLookup {}

    /** user-service gave no clear response. */
    record Unknown() implements SpaceLookup {}
}
