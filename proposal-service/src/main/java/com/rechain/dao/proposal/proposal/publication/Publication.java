package com.rechain.dao.proposal.proposal.publication;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.proposal.proposal.MovedEnd;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.rules.Rules;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The payload of {@code proposal.published.v1}: everything that a vote needs. */
public record Publication(
        UUID proposalId,
        UUID spaceId,
        long number,
        UUID authorId,
        String title,
        String bodyHash,
        String kind,
        String system,
        List<String> choices,
        JsonNode rules,
        String rulesHash,
        Instant startsAt,
        Instant endsAt,
        Instant publishedAt,
        List<String> labels,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable JsonNode actions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String actionsHash,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FrozenSettings terms,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID runoffOf,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer weightDecimals,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MeetingPart meeting) {

    /** The publication of a proposal. It never changes, even if the end of the vote moves. */
    public static Publication of(ProposalRow row) {
        Proposal.Identity identity = row.identity();
        Wording wording = row.wording();
        Rules rules =
                Rules.parse(
                                Objects.requireNonNull(
                                        wording.rules(), "The proposal has no frozen rules"))
                        .orElseThrow();
        MovedEnd moved = row.movedEnd();
        return new Publication(
                identity.id(),
                identity.spaceId(),
                identity.number(),
                identity.authorId(),
                wording.title(),
                Sha256.hex(wording.body()),
                row.kind(),
                wording.system(),
                wording.choices(),
                rules.toJson(),
                rules.hash(),
                Objects.requireNonNull(wording.startsAt(), "The proposal has no start"),
                moved == null ? wording.endsAt() : moved.scheduledEndsAt(),
                Objects.requireNonNull(
                        row.timestamps().publishedAt(), "The proposal is not published"),
                wording.labels(),
                wording.plan().isEmpty() ? null : wording.plan().actionsJson(),
                row.signingAndExecution().actionsHash(),
                row.signingAndExecution().frozenSettings(),
                row.links().runoffOf(),
                WeightAmounts.hasAmounts(wording) ? row.scale().decimals() : null,
                row.meeting());
    }
}
