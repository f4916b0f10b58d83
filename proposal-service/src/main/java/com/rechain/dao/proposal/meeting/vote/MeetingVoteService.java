package com.rechain.dao.proposal.meeting.vote;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi.Opening;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.comment.discussion.Discussions;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.access.AccessOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.kind.CertifiedResult;
import com.rechain.dao.proposal.proposal.lifecycle.meeting.MeetingProposals;
import com.rechain.dao.proposal.proposal.lifecycle.stopping.StopService;
import com.rechain.dao.proposal.proposal.publication.Publication;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.UUID;

/**
 * Opens, ends and cancels the votes of a meeting. Each vote is a proposal, which changes in the
 * same transaction as the meeting.
 */
@ApplicationScoped
public class MeetingVoteService {

    private final MeetingLifecycle meetings;
    private final MeetingProposals proposals;
    private final SpacePermissions spaces;
    private final StopService stops;
    private final Discussions discussions;
    private final MeetingVoteKind kind;

    MeetingVoteService(
            MeetingLifecycle meetings,
            MeetingProposals proposals,
            SpacePermissions spaces,
            StopService stops,
            Discussions discussions,
            MeetingVoteKind kind) {
        this.kind = kind;
        this.discussions = discussions;
        this.stops = stops;
        this.meetings = meetings;
        this.proposals = proposals;
        this.spaces = spaces;
    }

    /** The published vote, and the meeting with it. */
    public record OpenedVote(Meeting meeting, Publication publication) {}

    public OpenedVote open(UUID id, Opening opening) {
        spaces.refusalIfClosed(meetings.require(id).spaceId()).ifPresent(MeetingRefusals::refuse);
        Meeting meeting =
                meetings.change(
                        id,
                        change ->
                                new AgendaVoting(change)
                                        .open(opening)
                                        .ifPresent(vote -> publish(vote, change)));
        UUID proposalId = AgendaVoting.votesOn(meeting, opening.subjectId()).getLast().proposalId();
        return new OpenedVote(meeting, Publication.of(proposals.find(proposalId).orElseThrow()));
    }

    /** Publishes all items of a postal meeting, in the transaction of its notice. */
    public void openAll(MeetingChange change, UUID by) {
        new AgendaVoting(change).openAll(by).forEach(vote -> publish(vote, change));
    }

    public Meeting recordResult(
            UUID id, UUID proposalId, ProposalOutcome outcome, CertifiedResult result) {
        ProposalRow vote = voteOf(id, proposalId);
        if (outcome.isFinal()) {
            kind.onDecided(vote, outcome, result);
        }
        return meetings.require(id);
    }

    /** Cancels the proposal of a vote whose ballot box is canceled. Idempotent. */
    public Meeting recordCancellation(UUID id, MeetingsApi.Canceled vote) {
        stops.cancelUndecided(
                voteOf(id, vote.proposalId()).id(),
                vote.by(),
                MeetingRefusals.reason(vote.reason()));
        return meetings.require(id);
    }

    private ProposalRow voteOf(UUID id, UUID proposalId) {
        return proposals
                .find(proposalId)
                .filter(row -> row.meeting() != null && row.meeting().meetingId().equals(id))
                .orElseThrow(() -> new ProblemException(AccessOutcome.notFound(proposalId)));
    }

    /** Calls a meeting off, with the votes of a postal one. Repeating it changes nothing. */
    @Transactional
    public Meeting callOff(Meeting seen, String reason, Participant by) {
        seen.votes().forEach(vote -> proposals.lock(vote.proposalId()));
        Meeting canceled = meetings.change(seen.id(), change -> callOff(change, reason, by));
        canceled.votes().forEach(vote -> stops.cancelUndecided(vote.proposalId(), by.id(), reason));
        return canceled;
    }

    /** Cancels the votes of a rehearsal and hides it, whatever its state. */
    @Transactional
    public void endRehearsal(Meeting seen, UUID by) {
        String reason = "The rehearsal is over.";
        seen.votes().forEach(vote -> proposals.lock(vote.proposalId()));
        meetings.change(seen.id(), change -> change.cancel(reason, by))
                .votes()
                .forEach(vote -> stops.cancelUndecided(vote.proposalId(), by, reason));
    }

    private static void callOff(MeetingChange change, String reason, Participant by) {
        Meeting meeting = change.meeting();
        by.requireChairOrAdmin(meeting);
        if (meeting.state() == MeetingState.CANCELED) {
            return;
        }
        change.requireUnfinished();
        boolean isUndecided =
                change.isPostal()
                        ? change.now().isBefore(meeting.details().endsAt())
                                && meeting.votes().stream()
                                        .allMatch(vote ->
                                                vote.outcome() == null
                                                        || vote.outcome()
                                                                .equals(MeetingVote.CANCELED))
                        : meeting.votes().stream()
                                .allMatch(
                                        vote -> vote.outcome() == null || vote.countsForNothing());
        MeetingRefusals.require(
                isUndecided,
                ProposalProblem.ITEM_VOTED,
                "The meeting has voted, so it cannot be called off. End it, and finish its minutes.");
        MeetingRefusals.require(
                change.isPostal()
                        || meeting.votes().stream().allMatch(vote -> vote.outcome() != null),
                ProposalProblem.ITEM_VOTED,
                "A vote of the meeting has no result yet. Cancel it first.");
        meeting.votes().stream()
                .filter(vote -> vote.outcome() == null)
                .forEach(vote -> change.replace(vote.canceled(by.id(), reason)));
        change.cancel(reason, by.id());
    }

    private void publish(AgendaVoting.NewVote vote, MeetingChange change) {
        proposals.publish(
                vote.proposalId(), change.meeting(), vote.wording(), vote.part(), change.now());
        if (vote.part().rehearsal()) {
            discussions.closeFromTheStart(
                    vote.proposalId(),
                    change.meeting().officers().chairId(),
                    "This is a rehearsal.");
        }
    }
}
