package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** When, where and how a meeting is held. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingDetails(
        String title,
        MeetingForm form,
        Instant startsAt,
        Instant endsAt,
        @Nullable String place,
        @Schema(description = "How to join online. Only members are told.")
                @Nullable String joining,
        @Schema(description = "The most proxies of one holder. Null: any number.")
                @Nullable Integer proxyLimit,
        @Schema(description = "Whether tellers may enter paper ballots and shows of hands.")
                boolean paper,
        @Schema(ref = QUORUM_SCHEMA, description = "The quorum of items that name none.")
                @Nullable ObjectNode quorum,
        @Schema(description = "Who calls the meeting, such as the board.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String convener,
        @Schema(description = "The covering text of the notice.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String message) {

    public static final String QUORUM_SCHEMA = "#/components/schemas/QuorumRule";

    public MeetingDetails during(Instant start, Instant end) {
        return new MeetingDetails(
                title,
                form,
                start,
                end,
                place,
                joining,
                proxyLimit,
                paper,
                quorum,
                convener,
                message);
    }

    public MeetingDetails withQuorum(@Nullable ObjectNode newQuorum) {
        return new MeetingDetails(
                title,
                form,
                startsAt,
                endsAt,
                place,
                joining,
                proxyLimit,
                paper,
                newQuorum,
                convener,
                message);
    }
}
