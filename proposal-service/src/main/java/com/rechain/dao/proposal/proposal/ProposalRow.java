package com.rechain.dao.proposal.proposal;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Timeline;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All fields of a proposal as an immutable value. It is made from the entity {@link Proposal}, or
 * read from a database by {@link ProposalRows}.
 *
 * @param wording the content: texts, choices, rules, voting window and actions
 * @param timeline the fields that decide the state
 * @param movedEnd null unless the end of the vote was moved
 * @param scale the decimals and unit of its weights
 * @param meeting null unless it is a vote of a meeting
 */
public record ProposalRow(
        Proposal.Identity identity,
        String kind,
        Wording wording,
        @Nullable String rulesHash,
        Timeline timeline,
        ProposalTimestamps timestamps,
        Revisions revisions,
        SigningAndExecution signingAndExecution,
        @Nullable MovedEnd movedEnd,
        RunoffLinks links,
        Withdrawals withdrawals,
        WeightScale scale,
        @Nullable MeetingPart meeting) {

    /** The fields of {@code proposal}. Flush its changes first, or the version is old. */
    public static ProposalRow of(Proposal proposal) {
        return new ProposalRow(
                proposal.identity(),
                proposal.kind(),
                proposal.wording(),
                proposal.rulesHash(),
                proposal.timeline(),
                proposal.timestamps(),
                proposal.revisions(),
                proposal.signingAndExecution(),
                proposal.movedEnd(),
                proposal.links(),
                proposal.withdrawals(),
                proposal.scale(),
                proposal.meeting());
    }

    public UUID id() {
        return identity.id();
    }

    public UUID spaceId() {
        return identity.spaceId();
    }

    public boolean isDraft() {
        return timeline.status() == ProposalStatus.DRAFT;
    }

    public boolean isWrittenBy(@Nullable UUID userId) {
        return identity.authorId().equals(userId);
    }

    /** How the vote ended; null until the result is certified. */
    public @Nullable ProposalOutcome certifiedOutcome() {
        ProposalOutcome outcome = timeline.outcome();
        return outcome != null && outcome.isFinal() ? outcome : null;
    }

    public ProposalState stateAt(Instant now) {
        return ProposalState.at(timeline, now);
    }
}
