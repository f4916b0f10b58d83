package com.rechain.dao.user.spaces.core.roster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.shared.picture.PictureKey;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A member of a space with the current weight. */
@Schema(name = "Member")
public record MemberView(
        UUID userId,
        @Schema(examples = "ada") String handle,
        @Schema(examples = "Ada Lovelace") String displayName,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description = "The key of their picture, which is at /images/{key}")
                @Nullable String avatar,
        SpaceRole role,
        @Schema(implementation = String.class, examples = "250", pattern = Weight.FORM)
                Weight weight,
        Instant joinedAt,
        @Schema(
                        description =
                                "True for a member without an address of their own, who cannot sign in; missing for all others")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Boolean addressless) {}
