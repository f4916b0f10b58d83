package com.rechain.dao.voting.meeting.desk;

import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request to add a check-in, check-out or proxy to a meeting's attendance log, or to undo one.
 */
public record JournalRequest(
        @Schema(description = "Required without undoes") @Nullable JournalKind kind,
        @Schema(description = "Required without undoes") @Nullable UUID memberId,
        @Schema(description = "Required for PROXY") @Nullable UUID holderId,
        @Schema(description = "When it happened, if it is entered afterwards")
                @Nullable Instant heldAt,
        @Schema(
                        description =
                                "Lets a line that would change a vote wait for a second officer, instead of refusing it")
                @Nullable Boolean mayWait,
        @Schema(description = "The number of the entry to undo. Only mayWait can go with it")
                @Min(1)
                @Nullable Integer undoes) {}
