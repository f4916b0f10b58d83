package com.rechain.dao.user.operator.space;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.rechain.dao.user.spaces.core.limit.Limits;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The limits that operators have set for a space. */
@Schema(name = "SpaceLimits")
public record LimitsView(
        UUID spaceId,
        @Schema(description = "null if that of the platform holds") @Nullable Integer members,
        @Schema(description = "null if that of the platform holds") @Nullable Integer openProposals,
        @Schema(description = "null if that of the platform holds")
                @Nullable Integer invitationsPerDay,
        @Schema(description = "The limits of the platform") Limits defaults,
        @JsonIgnore long version) {}
