package com.rechain.dao.user.operator.space;

import com.rechain.dao.user.spaces.core.space.lookup.Placement;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** An operator's request to place a space on the start page, or to mark it as official. */
@Schema(name = "ListingRequest")
public record ListingRequest(
        @NotNull Placement placement,
        @Schema(description = "Whether it is the official space of its token", examples = "false")
                @NotNull
                Boolean official) {}
