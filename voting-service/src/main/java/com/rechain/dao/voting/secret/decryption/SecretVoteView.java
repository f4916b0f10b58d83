package com.rechain.dao.voting.secret.decryption;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The progress of a secret vote, and the trustees who must "open" (decrypt) its result. */
@Schema(name = "SecretVote")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record SecretVoteView(
        Step step,
        @Schema(description = "The number of ballots that count") long ballots,
        @Schema(description = "The size of the electorate") long voters,
        @Schema(
                        description =
                                "The trustees, by their seats; none if the server alone holds the key")
                List<KeyHolder> trustees,
        @Schema(description = "How many of them must open the result") int threshold,
        @Schema(description = "The vote is canceled if its result is not opened by then")
                Instant openBy) {

    /** The stage of a secret vote. */
    @Schema(name = "SecretStep")
    public enum Step {
        VOTING,
        ADDING,
        AWAITING_TRUSTEES,
        OPENED,
        CANCELED
    }

    /** A trustee of a vote. */
    public record KeyHolder(UUID userId, boolean hasOpened) {}
}
