package com.rechain.dao.proposal.meeting.plan;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to replace a meeting's notice (its invitation and agenda) after it was sent. */
@Schema(requiredProperties = "meeting")
public record CorrectionRequest(
        @Schema(
                        description =
                                "The whole notice. Items that stay have their ids. Amounts have the decimals of the meeting, and officers stay unless it names them.")
                @Nullable MeetingRequest meeting,
        @Schema(
                        nullable = true,
                        maxLength = 5_000,
                        description = "For the mail to all members, and the minutes.")
                @Nullable String reason) {}
