package com.rechain.dao.proposal.proposal.publication;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a published proposal, for notification-service.
 *
 * @param startedAt when voting began; null before that
 * @param endsAt when the vote ends, as it is planned now
 * @param concludedAt when the result was certified; null before that
 * @param canceledAt when it was canceled; null if it was not
 * @param election whether it fills seats
 * @param runoffOf the proposal whose second round it is, if any
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record VoteSummary(
        UUID proposalId,
        UUID spaceId,
        UUID authorId,
        long number,
        String title,
        @Nullable Instant startedAt,
        Instant endsAt,
        @Nullable Instant concludedAt,
        @Nullable Instant canceledAt,
        String system,
        boolean election,
        @Nullable UUID runoffOf,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MeetingPart meeting) {}
