package com.rechain.dao.user.spaces.personal.ownspace;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.governance.settings.SettingsView;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A space, its settings and the viewer's membership, for the pages of that space. */
@JsonInclude(JsonInclude.Include.ALWAYS)
@JsonPropertyOrder({"space", "settings", "admins", "membership"})
public record SpaceOverview(
        SpaceView space,
        SettingsView settings,
        @Schema(description = "The ids of up to 100 owners and admins; only in a token space")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable List<UUID> admins,
        @Schema(description = "Null if the caller is not a member")
                @Nullable OwnMembership membership) {

    /** The caller's membership in a space. */
    public record OwnMembership(
            SpaceRole role,
            @Schema(implementation = String.class, examples = "250", pattern = Weight.FORM)
                    Weight weight,
            Instant joinedAt) {}
}
