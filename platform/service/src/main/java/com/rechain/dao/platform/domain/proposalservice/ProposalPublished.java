package com.rechain.dao.platform.domain.proposalservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The fields of the event proposal.published.v1 that voting-service needs for a vote. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProposalPublished(
        UUID proposalId,
        UUID spaceId,
        List<String> choices,
        JsonNode rules,
        String rulesHash,
        Instant startsAt,
        Instant endsAt,
        Instant publishedAt,
        @Nullable List<String> labels,
        @Nullable String title,
        @Nullable Integer weightDecimals,
        @Nullable String bodyHash,
        @Nullable String actionsHash,
        @Nullable MeetingPart meeting,
        @Nullable UUID runoffOf) {}
