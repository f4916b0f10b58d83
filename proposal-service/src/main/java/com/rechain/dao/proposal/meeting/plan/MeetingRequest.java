package com.rechain.dao.proposal.meeting.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request with a meeting's whole content: its times, place, officers and agenda. */
@Schema(requiredProperties = {"title", "form", "items"})
public record MeetingRequest(
        @Schema(description = "Required for a new meeting. It never changes.")
                @Nullable UUID spaceId,
        @Schema(minLength = 1, maxLength = 200) @Nullable String title,
        @Nullable MeetingForm form,
        @Schema(
                        nullable = true,
                        description =
                                "Only a postal meeting can leave it out, and then starts with its notice.")
                @Nullable Instant startsAt,
        @Schema(
                        nullable = true,
                        description =
                                "Required for a postal meeting. Otherwise it is for calendars, and three hours after the start by default.")
                @Nullable Instant endsAt,
        @Schema(nullable = true, maxLength = 500, description = "Required for HALL and HYBRID.")
                @Nullable String place,
        @Schema(
                        nullable = true,
                        maxLength = 2_000,
                        description = "How to join. Required for ONLINE and HYBRID.")
                @Nullable String joining,
        @Schema(
                        nullable = true,
                        minimum = "0",
                        maximum = "1000",
                        description = "The most proxies of one holder. Null: any number.")
                @Nullable Integer proxyLimit,
        @Schema(description = "Whether tellers may enter paper ballots. It takes two officers.")
                @Nullable Boolean paper,
        @Schema(
                        ref = MeetingDetails.QUORUM_SCHEMA,
                        description =
                                "The quorum of items that name none. By default, that of the space.")
                @Nullable ObjectNode quorum,
        @Nullable MeetingOfficersRequest officers,
        @Schema(minItems = 1, maxItems = MeetingLimits.ITEMS)
                @Nullable List<@Nullable MeetingItemRequest> items,
        @Schema(
                        nullable = true,
                        maxLength = 200,
                        description = "Who calls the meeting, such as the board.")
                @Nullable String convener,
        @Schema(
                        nullable = true,
                        maxLength = 5_000,
                        description = "The covering text of the notice.")
                @Nullable String message) {}
