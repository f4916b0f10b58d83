package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The place of a proposal in a meeting. */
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
        @Schema(description = "The members who may not vote in it.") List<UUID> excluded) {}
