package com.rechain.dao.voting.overview.myvotes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A vote on which the caller has voted, with the current ballot. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record MyVote(
        UUID proposalId,
        UUID spaceId,
        @Schema(description = "The title of the proposal; null if it cannot be found at the moment")
                @Nullable String title,
        @JsonRawValue @Schema(ref = "Choice") String choice,
        @Schema(description = "The choice in the words of the proposal", examples = "For")
                String choiceText,
        @Schema(description = "When you first voted on it") Instant firstCastAt,
        @Schema(ref = "VoteState") String state,
        @Schema(
                        description = "Present if the proposal was stopped after its result",
                        enumeration = {"VETOED", "CANCELED"})
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String stoppedAs,
        Instant endsAt,
        @Schema(description = "Its place in a meeting. Missing in other votes.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable MeetingPart meeting) {}
