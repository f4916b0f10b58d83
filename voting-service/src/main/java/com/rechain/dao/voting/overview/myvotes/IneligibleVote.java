package com.rechain.dao.voting.overview.myvotes;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An open vote in one of the caller's spaces on which the caller cannot vote. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record IneligibleVote(
        UUID proposalId,
        UUID spaceId,
        @Schema(description = "The title of the proposal; null if it is not known")
                @Nullable String title,
        Instant endsAt,
        Reason reason) {

    /** Why a member cannot vote. */
    @Schema(
            name = "IneligibleReason",
            description =
                    "You joined after the vote began; your weight was 0 then; or you had only delegated weight, and its owners have voted in person")
    public enum Reason {
        JOINED_LATER,
        NO_WEIGHT,
        NO_WEIGHT_LEFT
    }
}
