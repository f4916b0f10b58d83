package com.rechain.dao.voting.overview.myvotes;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An open vote on which the caller can vote and has not voted yet. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record PendingVote(
        UUID proposalId,
        UUID spaceId,
        @Schema(description = "The title of the proposal; null if it cannot be found at the moment")
                @Nullable String title,
        Instant startsAt,
        @Schema(description = "The rules of the proposal may move it") Instant endsAt,
        @Schema(ref = "WholeNumber", description = "The weight that the ballot would have now")
                String weight,
        @Schema(examples = "2", description = "The decimals of that weight. Missing if it has none")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer weightDecimals,
        @Schema(examples = "shares", description = "What the weight is called")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String weightUnit,
        @Schema(
                        description =
                                "True if my delegate has a visible ballot in this vote of token holders")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Boolean delegateVoted) {

    PendingVote titled(@Nullable String found) {
        return new PendingVote(
                proposalId,
                spaceId,
                found,
                startsAt,
                endsAt,
                weight,
                weightDecimals,
                weightUnit,
                delegateVoted);
    }

    PendingVote votedByDelegate() {
        return new PendingVote(
                proposalId,
                spaceId,
                title,
                startsAt,
                endsAt,
                weight,
                weightDecimals,
                weightUnit,
                true);
    }
}
