package com.rechain.dao.user.operator.space;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.core.space.lookup.Placement;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceToken;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A space as operators see it. It omits the space's content and activity. */
@Schema(name = "PlatformSpace")
public record PlatformSpaceView(
        UUID id,
        @Schema(examples = "analytical-engines") String slug,
        @Schema(examples = "Friends of Analytical Engines") String name,
        Visibility visibility,
        @Schema(description = "How many members it has") int members,
        boolean closed,
        @Schema(examples = "Sells watches.") @Nullable String closedReason,
        @Nullable Instant closedAt,
        Instant createdAt,
        Placement placement,
        boolean official,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SpaceToken token) {}
