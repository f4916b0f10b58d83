package com.rechain.dao.proposal.proposal.api;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.proposal.proposal.SigningAndExecution;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The signatures that a proposal needs, and how many it has. */
@Schema(name = "Signing")
public record SigningView(
        @Schema(description = "How many other members must sign.") int required,
        @Schema(description = "The lowest role that may sign.") SpaceRole role,
        @Schema(description = "How many have signed.") int signed) {

    /** The view for a proposal; null if no signatures are needed. */
    static @Nullable SigningView of(SigningAndExecution enactment) {
        FrozenSettings terms = enactment.frozenSettings();
        return terms == null || terms.signOffs() == 0
                ? null
                : new SigningView(terms.signOffs(), terms.signRole(), enactment.signatures());
    }
}
