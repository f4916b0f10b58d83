package com.rechain.dao.user.spaces.members.invitation.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.shared.picture.PictureKey;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An invitation as the invited person sees it. */
@Schema(name = "OwnInvitation")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OwnInvitationView(
        UUID id,
        SpaceOffer space,
        SpaceRole role,
        @Schema(
                        implementation = String.class,
                        examples = "250",
                        pattern = Weight.FORM,
                        description = "If it is missing, the space gives the weight")
                @Nullable Weight weight,
        @Schema(examples = "We would love to have you.") String message,
        @Schema(examples = "Ada Lovelace", description = "Missing if a proposal decided it")
                @Nullable String invitedBy,
        Instant sentAt,
        Instant expiresAt) {
    /** The inviting space. Invitees see these fields even if it is private. */
    @Schema(name = "OfferedSpace")
    public record SpaceOffer(
            UUID id,
            @Schema(examples = "analytical-engines") String slug,
            @Schema(examples = "Friends of Analytical Engines") String name,
            @Schema(examples = "We decide what to weave next.") String about,
            @Schema(
                            examples = PictureKey.EXAMPLE,
                            description =
                                    "The key of a picture. Only members can see that of a private space")
                    @JsonInclude(JsonInclude.Include.NON_NULL)
                    @Nullable String logo) {}
}
