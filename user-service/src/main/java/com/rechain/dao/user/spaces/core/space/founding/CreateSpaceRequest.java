package com.rechain.dao.user.spaces.core.space.founding;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.text.Slug;
import com.rechain.dao.user.shared.text.SlugForm;
import com.rechain.dao.user.shared.text.TimeZoneName;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.template.Joining;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request that creates a space. Fields added after the first release are omitted if
 * null, so that the idempotency hash of older requests does not change.
 */
public record CreateSpaceRequest(
        @Schema(required = true, examples = "analytical-engines", minLength = 3, maxLength = 48)
                @NotNull
                @SlugForm
                String slug,
        @Schema(
                        required = true,
                        examples = "Friends of Analytical Engines",
                        minLength = 1,
                        maxLength = 100)
                @NotNull
                @PlainText(min = 1, max = 100)
                String name,
        @Schema(examples = "We decide what to weave next.", maxLength = 2000)
                @PlainText(max = 2000, lines = true)
                @Nullable String about,
        @Schema(examples = "PUBLIC", defaultValue = "PUBLIC") @Nullable Visibility visibility,
        @Schema(
                        examples = "REQUEST",
                        description =
                                "Who may join. By default the template decides, or everyone may.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Joining joining,
        @Schema(
                        description =
                                "true gives new members weight 0 instead of 1, unless an admin or their invitation names a"
                                        + " weight. By default false, with every template.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Boolean joinWithoutWeight,
        @Schema(
                        examples = "ASSOCIATION",
                        description =
                                "Chooses the first settings, as /api/v1/space-templates explains.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable SpaceTemplate template,
        @Schema(
                        examples = "Europe/Zurich",
                        description =
                                "The time zone of the votes. Only used with a template; by default it is that of my"
                                        + " profile.")
                @TimeZoneName
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String timeZone,
        @Schema(
                        description =
                                "true lets the template's quorum of members count those who are present or represented, if the template has delegation. By default false.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Boolean countRepresented,
        @Schema(
                        examples = "2",
                        minimum = "0",
                        maximum = "18",
                        description = "How many decimals weights have. By default 0.")
                @Min(0)
                @Max(WeightScale.MAX_DECIMALS)
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer weightDecimals,
        @Schema(examples = "shares", maxLength = 20, description = "What weights are called.")
                @PlainText(max = 20)
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String weightUnit,
        @Schema(
                        description =
                                "Takes the weights from a token. Such a space is public and open, and has the template TOKEN_COMMUNITY.")
                @Valid
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable TokenRequest token) {
    public CreateSpaceRequest {
        // The name may be null here; validation runs later and reports it.
        if (name != null) {
            name = WrittenText.cleanLine(name);
        }
        about = about == null ? null : WrittenText.clean(about);
        weightUnit = weightUnit == null ? null : WrittenText.cleanLine(weightUnit);
    }

    public SpaceKind kind() {
        return SpaceKinds.of(token);
    }

    /** The values of a member space. Other kinds of space start from these. */
    public NewSpace space() {
        return new NewSpace(
                Slug.parse(slug).orElseThrow(),
                name,
                about == null ? "" : about,
                visibility == null ? Visibility.PUBLIC : visibility,
                joining == null ? defaultJoining() : joining,
                Boolean.TRUE.equals(joinWithoutWeight),
                true,
                template,
                timeZone,
                Boolean.TRUE.equals(countRepresented),
                new WeightScale(
                        weightDecimals == null ? 0 : weightDecimals,
                        weightUnit == null || weightUnit.isEmpty() ? null : weightUnit),
                null,
                null);
    }

    private Joining defaultJoining() {
        return template == null ? Joining.OPEN : template.terms().joining();
    }
}
