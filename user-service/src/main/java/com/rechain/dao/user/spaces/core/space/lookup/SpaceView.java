package com.rechain.dao.user.spaces.core.space.lookup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.shared.picture.PictureKey;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.template.Joining;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A space in API responses.
 *
 * @param closed whether an operator of the platform has closed it
 */
@Schema(name = "Space")
public record SpaceView(
        UUID id,
        @Schema(examples = "analytical-engines") String slug,
        @Schema(examples = "Friends of Analytical Engines") String name,
        @Schema(examples = "We decide what to weave next.") String about,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description =
                                "The key of a picture. It is at /images/{key}; that of a private space has a signed address")
                @Nullable String logo,
        @Schema(description = "The key of a wide picture for the top of the page, like the logo")
                @Nullable String cover,
        Visibility visibility,
        Joining joining,
        @Schema(
                        description =
                                "Whether the personal link in a mail about a vote lets its holder vote without signing in")
                boolean ballotLinks,
        SpaceStatus status,
        @Schema(
                        description =
                                "Whether operators of the platform have closed the space. It can be read as before, but"
                                        + " has no new members, invitations, proposals and comments")
                boolean closed,
        @Schema(examples = "Sells watches.", description = "Why it is closed")
                @Nullable String closedReason,
        @Schema(
                        description =
                                "Whether new members get weight 0 instead of 1, unless an admin or their invitation names a weight")
                boolean joinWithoutWeight,
        @Schema(
                        examples = "2",
                        description =
                                "How many decimals people see. Weights in the API are whole numbers of the smallest unit: with 2 decimals, 1250 is 12.5")
                int weightDecimals,
        @Schema(examples = "shares", description = "What weights are called")
                @Nullable String weightUnit,
        @Schema(description = "Only in a space whose weights come from a token")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable SpaceToken token,
        @Schema(
                        description =
                                "Present if an operator has marked it as the official space of its token")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Boolean official,
        @Schema(description = "How many members it had at the last count. Only in lists by rank")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer members,
        Instant createdAt,
        Instant updatedAt,
        @JsonIgnore long version) {

    public SpaceKind kind() {
        return SpaceKinds.of(token);
    }

    public WeightScale scale() {
        return new WeightScale(weightDecimals, weightUnit);
    }
}
