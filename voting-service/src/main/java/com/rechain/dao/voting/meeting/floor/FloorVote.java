package com.rechain.dao.voting.meeting.floor;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The current vote of a meeting. */
public record FloorVote(
        UUID proposalId,
        UUID itemId,
        @Nullable UUID amendmentId,
        @Schema(enumeration = {"FIRST", "AGAIN", "SECOND_ROUND"}) String kind,
        @Schema(ref = "Sha256") String textHash,
        FloorPhase phase,
        @Schema(ref = "Outcome") @Nullable String outcome,
        Instant startsAt,
        Instant endsAt,
        @Schema(description = "When it was held, if it was entered afterwards")
                @Nullable Instant heldAt,
        @Schema(description = "Whether it is open, and the chair has set a near end")
                boolean closing,
        @Schema(description = "Whether the tellers' sheet follows its end") boolean paper,
        @Schema(description = "The members who may not vote in it") List<UUID> excluded,
        @Schema(description = "The numbers of the candidates who have withdrawn")
                List<Integer> withdrawn,
        @Schema(description = "The members who have voted, in person or by proxy") long voted,
        @Schema(description = "The members who are present or represented in this vote") long of,
        @Schema(description = "Whether it has secret online ballots, but too few to decrypt")
                boolean tooFewOnline,
        @Schema(description = "Whether it has ended without a ballot, and so has decided nothing")
                boolean noBallots,
        LeftOut leftOut) {}
