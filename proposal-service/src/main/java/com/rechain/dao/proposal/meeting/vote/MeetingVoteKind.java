package com.rechain.dao.proposal.meeting.vote;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.proposal.Cancellation;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.lifecycle.kind.CertifiedResult;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKind;
import com.rechain.dao.proposal.proposal.lifecycle.meeting.MeetingVoteEnded;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The behaviour of proposals that are votes of a meeting: the chair controls them, and their
 * outcomes are recorded in the agenda. A "rehearsal" is a practice meeting.
 */
@ApplicationScoped
class MeetingVoteKind implements VoteKind {
    /** A rehearsal sends only the events that voting-service needs. */
    private static final Set<String> REHEARSAL_EVENTS =
            Set.of("proposal.published.v1", "proposal.canceled.v1");

    private final MeetingLifecycle meetings;

    MeetingVoteKind(MeetingLifecycle meetings) {
        this.meetings = meetings;
    }

    @Override
    public boolean appliesTo(ProposalRow vote) {
        return vote.meeting() != null;
    }

    @Override
    public boolean sendsEvent(ProposalRow vote, String type) {
        return !part(vote).rehearsal() || REHEARSAL_EVENTS.contains(type);
    }

    @Override
    public boolean authorMayCancel() {
        return false;
    }

    /** Refuses a direct cancel and names the meeting's route, unless postal or possibly stuck. */
    @Override
    public Optional<String> cancelRefusal(ProposalRow vote, Instant now) {
        ProposalState state = vote.stateAt(now);
        boolean mayBeStuck =
                state == ProposalState.HELD
                        || (state == ProposalState.TALLYING
                                && VotingSystems.rulesOf(vote.wording()).isSecret());
        return mayBeStuck || part(vote).form() == MeetingForm.POSTAL
                ? Optional.empty()
                : Optional.of(
                        "A vote in a meeting is canceled there, by the chair or an admin: POST /api/v1/meetings/%s/floor/votes/%s/cancel."
                                .formatted(part(vote).meetingId(), vote.id()));
    }

    /** Refuses comments in a rehearsal: they would send mails and leave moderation records. */
    @Override
    public Optional<Problem> discussionRefusal(ProposalRow vote) {
        return part(vote).rehearsal()
                ? Optional.of(
                        ProposalProblem.DISCUSSION_CLOSED.with(
                                "A vote of a rehearsal takes no comments."))
                : Optional.empty();
    }

    /** Also called when voting-service reports the result directly, before its event arrives. */
    @Override
    public void onDecided(ProposalRow vote, ProposalOutcome outcome, CertifiedResult result) {
        recordEnd(vote, MeetingVoteEnded.of(vote, outcome, result));
    }

    @Override
    public void onCanceled(ProposalRow vote) {
        Cancellation why = Objects.requireNonNull(vote.timestamps().cancellation());
        recordEnd(vote, new MeetingVoteEnded(vote.id(), new MeetingVoteEnded.Canceled(why)));
    }

    @Override
    public void onCandidateWithdrawn(ProposalRow vote, String candidate) {
        meetings.change(
                part(vote).meetingId(),
                change ->
                        change.meeting()
                                .item(part(vote).itemId())
                                .map(item -> item.withWithdrawn(List.of(candidate)))
                                .ifPresent(change::replace));
    }

    private void recordEnd(ProposalRow vote, MeetingVoteEnded ended) {
        meetings.change(
                part(vote).meetingId(), change -> new AgendaVoting(change).recordEnd(ended));
    }

    private static MeetingPart part(ProposalRow vote) {
        return Objects.requireNonNull(vote.meeting());
    }
}
