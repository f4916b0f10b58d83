package com.rechain.dao.user.spaces.personal.ownspace;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A space with the caller's role and weight in it. */
@Schema(name = "OwnSpace")
public record OwnSpaceView(
        SpaceView space,
        SpaceRole role,
        @Schema(implementation = String.class, examples = "250", pattern = Weight.FORM)
                Weight weight,
        Instant joinedAt) {}
