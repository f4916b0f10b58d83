package com.rechain.dao.voting.overview.profile;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A voter's current ballot, with the vote that it belongs to. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record VoterBallot(
        UUID proposalId,
        @Schema(description = "The title of the proposal; null if it cannot be found at the moment")
                @Nullable String title,
        @Schema(ref = "VoteState") String state,
        Instant endsAt,
        @JsonRawValue @Schema(ref = "Choice") String choice,
        @Schema(description = "The choice in the words of the proposal", examples = "For")
                String choiceText,
        @Nullable String reason,
        @Schema(
                        ref = "WholeNumber",
                        description = "The weight that it has now, with delegated weight")
                String weight,
        @Schema(description = "How many digits of the weight are decimals") int weightDecimals,
        @Nullable String weightUnit,
        @Schema(description = "When the voter first voted on it") Instant firstCastAt) {}
