package com.rechain.dao.voting.meeting.floor;

import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The phase and outcome of one of a meeting's votes. */
public record FloorVoteState(
        UUID proposalId,
        UUID itemId,
        @Nullable UUID amendmentId,
        FloorPhase phase,
        @Schema(ref = "Outcome") @Nullable String outcome,
        @Schema(description = "Whether it has ended without a ballot, and so has decided nothing")
                boolean noBallots) {}
