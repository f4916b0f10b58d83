package com.rechain.dao.voting.casting.stored;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A current ballot, as shown to all who may see the proposal. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record PublicBallot(
        UUID voterId,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(description = "The wallet that has signed; only in a token vote")
                @Nullable String address,
        @Schema(description = "Counts the voter's ballots on this proposal, from 1") int revision,
        @JsonRawValue @Schema(ref = "Choice") String choice,
        @Nullable String reason,
        @Schema(ref = "WholeNumber", description = "The weight that it has now") String weight,
        @Schema(
                        ref = "WholeNumber",
                        description =
                                "The weight that it had when it was cast; more than weight if delegators have voted since")
                String castWeight,
        @Schema(ref = "Sha256", description = "The SHA-256 of the ballot as it was recorded")
                String ballotHash,
        Instant castAt,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(description = "The proxy holder who has cast it in the voter's name")
                @Nullable UUID castBy) {}
