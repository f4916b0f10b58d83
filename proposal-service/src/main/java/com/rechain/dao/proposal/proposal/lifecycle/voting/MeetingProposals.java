package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.auth.MeetingVotes;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.draft.VersionRepository;
import com.rechain.dao.proposal.proposal.lifecycle.MeetingVoteEnded;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.Transition;
import com.rechain.dao.tally.rules.Rules;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Publishes the proposals that are the votes of meetings, and passes their results on. */
@ApplicationScoped
public class MeetingProposals implements MeetingVotes {

    private final ProposalRepository proposals;
    private final VersionRepository versions;
    private final ProposalTransitions transitions;
    private final ProposalEvents events;
    private final Primary primary;
    private final Event<MeetingVoteEnded> ended;

    MeetingProposals(
            ProposalRepository proposals,
            VersionRepository versions,
            ProposalTransitions transitions,
            ProposalEvents events,
            Primary primary,
            Event<MeetingVoteEnded> ended) {
        this.proposals = proposals;
        this.versions = versions;
        this.transitions = transitions;
        this.events = events;
        this.primary = primary;
        this.ended = ended;
    }

    /** Publishes a wording that has complete rules and a start. The chair is its author. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void publish(UUID id, Meeting meeting, Wording wording, MeetingPart part, Instant now) {
        UUID spaceId = meeting.spaceId();
        Rules rules = VotingSystems.rulesOf(wording);
        Proposal vote =
                Proposal.ofMeeting(
                        part.rehearsal()
                                ? Proposal.Identity.ofRehearsal(id, spaceId)
                                : new Proposal.Identity(
                                        id,
                                        spaceId,
                                        proposals.allocateNumber(spaceId),
                                        meeting.officers().chairId()),
                        wording,
                        part,
                        now);
        vote.setScale(
                new WeightScale(
                        meeting.weightDecimals(),
                        rules.oneMemberOneVote() ? null : meeting.weightUnit()));
        vote.publish(rules, null, Objects.requireNonNull(wording.startsAt()), now);
        part.withdrawn().forEach(choice -> vote.withdraw(choice, now));
        proposals.persistAndFlush(vote);
        versions.keep(vote, vote.authorId(), now);
        events.published(vote);
        transitions.done(vote, Transition.PUBLISHED, now);
    }

    /** Locks a proposal. Events lock it before its meeting, so all callers must keep that order. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void lock(UUID id) {
        proposals.lock(id);
    }

    /**
     * Tells the meeting of a result. It can arrive by a call, ahead of the event that concludes the
     * proposal.
     */
    @Transactional
    public void decided(ProposalRow vote, ProposalOutcome outcome, CertifiedResult result) {
        Wording first = vote.wording();
        Wording second =
                result.runoff(VotingSystems.rulesOf(first), outcome)
                        .map(runoff -> runoff.wording(first, Duration.ZERO, first.endsAt()))
                        .orElse(null);
        boolean hasOptions = !first.choices().equals(ContentCheck.BASIC_CHOICES);
        ended.fire(
                new MeetingVoteEnded(
                        Objects.requireNonNull(vote.meeting()).meetingId(),
                        vote.id(),
                        result.decidesNothing(outcome)
                                ? new MeetingVoteEnded.Empty(outcome.name())
                                : new MeetingVoteEnded.Decided(
                                        outcome.name(),
                                        hasOptions
                                                ? result.winnersAmong(first.choices())
                                                : List.of(),
                                        second)));
    }

    public Optional<ProposalRow> find(UUID id) {
        return ProposalRows.find(primary, id);
    }

    @Override
    public Optional<UUID> meetingOf(UUID proposalId) {
        return find(proposalId).map(ProposalRow::meeting).map(MeetingPart::meetingId);
    }
}
