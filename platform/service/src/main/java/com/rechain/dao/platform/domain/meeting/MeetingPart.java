package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Links a proposal to the meeting and the agenda item that it is a vote on. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingPart(
        UUID meetingId,
        UUID itemId,
        @Nullable UUID amendmentId,
        MeetingVote.VoteKind kind,
        MeetingForm form,
        @Schema(description = "False if the item was added after the notice.") boolean inNotice,
        @Schema(description = "When the vote was held, if it was entered afterwards.")
                @Nullable Instant heldAt,
        @Schema(description = "The members who may not vote in it.") List<UUID> excluded,
        @Schema(description = "The title of the meeting when the vote was opened.")
                @Nullable String meetingTitle,
        @Schema(
                        description =
                                "The candidates who have withdrawn before it, by their numbers from 1.")
                List<Integer> withdrawn,
        @Schema(description = "Whether the meeting is a rehearsal, which decides nothing.")
                Boolean rehearsal) {

    /** Fills in defaults for the fields that older releases did not store. */
    public MeetingPart {
        withdrawn = Objects.requireNonNullElse(withdrawn, List.of());
        rehearsal = Objects.requireNonNullElse(rehearsal, false);
    }
}
