package com.rechain.dao.proposal.space;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * This service's copy of a space from user-service.
 *
 * @param version the version of its settings; 0 until the first event about a change has arrived
 * @param closedReason why operators of the platform have closed it; null if it is open
 */
public record SpaceReference(
        UUID id,
        String slug,
        String name,
        SpaceVisibility visibility,
        long version,
        // Omitted if null: the previous release shares the cache and lacks this field.
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String closedReason) {}
