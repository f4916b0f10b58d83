package com.rechain.dao.proposal.proposal.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.proposal.proposal.Cancellation;
import com.rechain.dao.proposal.proposal.MovedEnd;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalTimestamps;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.schema.ActionSchema;
import com.rechain.dao.proposal.proposal.schema.RulesSchema;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A proposal in API responses, with its state at one instant. */
@Schema(name = "Proposal")
public record ProposalView(
        UUID id,
        UUID spaceId,
        @Schema(description = "Counts the proposals of the space, from 1.") long number,
        UUID authorId,
        @Schema(examples = "STANDARD") String kind,
        String title,
        @Schema(description = "Markdown.") String body,
        @Schema(examples = "single-choice") String system,
        List<String> choices,
        @Schema(
                        description =
                                "The numbers of the candidates who have withdrawn, from 1. Missing if there are none.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable List<Integer> withdrawn,
        List<String> labels,
        @Schema(
                        ref = RulesSchema.REFERENCE,
                        description =
                                "In a draft, the rules that the author chose (null: the defaults). Afterwards, the complete frozen rules.")
                @JsonRawValue
                @Nullable String rules,
        @Schema(nullable = true, description = "SHA-256 of the canonical rules. Null in a draft.")
                @Nullable String rulesHash,
        @Schema(
                        examples = "2",
                        description =
                                "The decimals of the amounts in its rules and actions, and of all weights of its vote. They no longer change once the vote has started. Missing if there are none.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer weightDecimals,
        @Schema(examples = "shares", description = "What these weights are called.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String weightUnit,
        ProposalState state,
        @Schema(
                        nullable = true,
                        description = "How the vote ended. Null until the result is certified.")
                @Nullable ProposalOutcome outcome,
        @Schema(
                        implementation = ActionSchema.class,
                        type = SchemaType.ARRAY,
                        description =
                                "The actions that are carried out if the proposal succeeds, in this order.")
                @JsonRawValue
                String actions,
        @Schema(
                        nullable = true,
                        description =
                                "SHA-256 of the canonical actions. Null in a draft and without actions.")
                @Nullable String actionsHash,
        @Schema(nullable = true, description = "How long the actions wait. Null without actions.")
                @Nullable TimelockView timelock,
        @Schema(
                        nullable = true,
                        description =
                                "The signatures that are needed before the vote. Null if none are needed.")
                @Nullable SigningView signing,
        @Schema(nullable = true) @Nullable Instant startsAt,
        Instant endsAt,
        @Schema(
                        nullable = true,
                        description =
                                "The end that was published, if the vote has moved its end since then.")
                @Nullable Instant scheduledEndsAt,
        @Schema(
                        nullable = true,
                        description = "When the electorate was frozen. Voting starts after that.")
                @Nullable Instant electorateReadyAt,
        Instant createdAt,
        Instant updatedAt,
        @Schema(nullable = true) @Nullable Instant publishedAt,
        @Schema(nullable = true) @Nullable Instant startedAt,
        @Schema(nullable = true) @Nullable Cancellation cancellation,
        @Schema(nullable = true) @Nullable Instant concludedAt,
        @Schema(nullable = true) @Nullable Instant executedAt,
        @Schema(nullable = true, description = "Who vetoed its actions, and why.")
                @Nullable Cancellation veto,
        @Schema(nullable = true, description = "The proposal that this one is the runoff of.")
                @Nullable UUID runoffOf,
        @Schema(
                        nullable = true,
                        description =
                                "The runoff that followed this proposal, after a tie or without a majority.")
                @Nullable UUID runoffProposalId,
        @Schema(description = "Its place in a meeting. Missing in other proposals.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable MeetingPart meeting,
        @Schema(description = "Counts the wordings, from 1.") int revision,
        @Schema(description = "Counts the changes, from 0.") long version) {

    public static ProposalView of(ProposalRow row, Instant now) {
        Proposal.Identity identity = row.identity();
        Wording wording = row.wording();
        ProposalTimestamps milestones = row.timestamps();
        MovedEnd moved = row.movedEnd();
        List<Integer> withdrawn = row.withdrawals().choices();
        return new ProposalView(
                identity.id(),
                identity.spaceId(),
                identity.number(),
                identity.authorId(),
                row.kind(),
                wording.title(),
                wording.body(),
                wording.system(),
                wording.choices(),
                withdrawn.isEmpty() ? null : withdrawn,
                wording.labels(),
                wording.rules(),
                row.rulesHash(),
                row.scale().decimals() == 0 ? null : row.scale().decimals(),
                row.scale().unit(),
                row.stateAt(now),
                row.certifiedOutcome(),
                wording.plan().actionsJson().toString(),
                row.signingAndExecution().actionsHash(),
                TimelockView.of(row),
                SigningView.of(row.signingAndExecution()),
                wording.startsAt(),
                wording.endsAt(),
                moved == null ? null : moved.scheduledEndsAt(),
                row.timeline().electorateReadyAt(),
                milestones.createdAt(),
                milestones.updatedAt(),
                milestones.publishedAt(),
                milestones.startedAt(),
                milestones.cancellation(),
                milestones.concludedAt(),
                row.signingAndExecution().executedAt(),
                row.signingAndExecution().veto(),
                row.links().runoffOf(),
                row.links().runoffProposalId(),
                row.meeting(),
                row.revisions().revision(),
                row.revisions().version());
    }

    /**
     * The strong entity tag of this view. It contains the state, because the state can change with
     * time while the version stays the same.
     */
    public String etag() {
        return "\"" + version + "-" + state.name().toLowerCase(Locale.ROOT) + "\"";
    }
}
