package com.rechain.dao.user.spaces.voting.electorate;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The voting power of a member at an instant and, if the request wants it, the reasons.
 *
 * @param weight the member's own weight, which counts for the member's own ballot
 */
@Schema(name = "Power")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PowerView(
        UUID spaceId,
        UUID userId,
        Instant at,
        @Schema(implementation = String.class, examples = "250", pattern = Weight.FORM)
                Weight weight,
        @Schema(
                        examples = "2",
                        description =
                                "The decimals that weights had at that time. Missing if they had none")
                @Nullable Integer weightDecimals,
        @Schema(description = "Where the weight comes from. Only with explain=true")
                @Nullable List<Source> sources,
        @Schema(description = "Why the own weight is 0. Only with explain=true")
                @Nullable ZeroReason zeroBecause,
        @Schema(
                        description =
                                "The weight that is delegated to others and comes from them. Only with explain=true")
                @Nullable DelegatedPower delegated) {
    /** One source of the weight. */
    @Schema(name = "PowerSource")
    public record Source(
            @Schema(examples = "SET") WeightSource source,
            @Schema(implementation = String.class, examples = "250", pattern = Weight.FORM)
                    Weight weight,
            @Schema(description = "Since when the member has this weight") Instant since,
            @Schema(description = "Who set it") UUID setBy) {}

    /** Why the weight is 0. */
    public enum ZeroReason {
        /** The account was not a member at that time or before. */
        NOT_A_MEMBER,
        /** The member had left. */
        LEFT,
        /** The weight of the member was set to 0. */
        SET_TO_ZERO
    }
}
