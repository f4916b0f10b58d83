package com.rechain.dao.user.spaces.core.space;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.picture.PictureChange;
import com.rechain.dao.user.shared.picture.PictureKey;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.template.Joining;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of {@code PATCH /spaces/{idOrSlug}}. Fields that are left out stay as they are. */
@Schema(
        description =
                "Fields that are left out or null stay as they are. Only logo and cover are removed by null.")
public record SpaceChange(
        @Schema(examples = "Friends of Analytical Engines", minLength = 1, maxLength = 100)
                @PlainText(min = 1, max = 100)
                @Nullable String name,
        @Schema(examples = "We decide what to weave next.", maxLength = 2000)
                @PlainText(max = 2000, lines = true)
                @Nullable String about,
        @Schema(description = "Applies to those who join from now on")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Boolean joinWithoutWeight,
        @Schema(examples = "UNLISTED") @Nullable Visibility visibility,
        @Schema(examples = "REQUEST") @Nullable Joining joining,
        @Schema(examples = "false", description = "False requires a full sign-in to vote")
                @Nullable Boolean ballotLinks,
        @Schema(
                        implementation = String.class,
                        nullable = true,
                        pattern = PictureKey.FORM,
                        examples = PictureKey.EXAMPLE,
                        description =
                                "The key of a picture that was uploaded to the space. Null removes the logo")
                @PictureKey
                @Nullable PictureChange logo,
        @Schema(
                        implementation = String.class,
                        nullable = true,
                        pattern = PictureKey.FORM,
                        examples = PictureKey.EXAMPLE,
                        description = "A wide picture for the top of the page, like the logo")
                @PictureKey
                @Nullable PictureChange cover,
        @Schema(
                        examples = "2",
                        minimum = "0",
                        maximum = "18",
                        description =
                                "Converts all weights of the space, so that their amounts stay: from 0 to 2 decimals, the weight 12 becomes 1200")
                @Min(0)
                @Max(WeightScale.MAX_DECIMALS)
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer weightDecimals,
        @Schema(
                        examples = "shares",
                        maxLength = 20,
                        description = "What weights are called. An empty text removes it")
                @PlainText(max = 20)
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String weightUnit) {
    public SpaceChange {
        name = name == null ? null : WrittenText.cleanLine(name);
        about = about == null ? null : WrittenText.clean(about);
        weightUnit = weightUnit == null ? null : WrittenText.cleanLine(weightUnit);
    }

    /** Throws if the change needs a feature that this kind of space does not support. */
    void requireAllowedIn(SpaceView space, SpacePolicy policy) {
        policy.requireIf(
                visibility != null && visibility != Visibility.PUBLIC, Feature.RESTRICTED_ACCESS);
        policy.requireIf(joining != null && joining != Joining.OPEN, Feature.RESTRICTED_ACCESS);
        policy.requireIf(Boolean.FALSE.equals(joinWithoutWeight), Feature.MEMBER_WEIGHTS);
        policy.requireIf(Boolean.TRUE.equals(ballotLinks), Feature.BALLOT_LINKS);
        policy.requireIf(
                weightDecimals != null && weightDecimals != space.weightDecimals(),
                Feature.CUSTOM_DECIMALS);
    }

    /** The scale after this change. */
    WeightScale applyTo(WeightScale scale) {
        String unit = weightUnit == null ? scale.unit() : weightUnit;
        return new WeightScale(
                weightDecimals == null ? scale.decimals() : weightDecimals,
                unit == null || unit.isEmpty() ? null : unit);
    }
}
