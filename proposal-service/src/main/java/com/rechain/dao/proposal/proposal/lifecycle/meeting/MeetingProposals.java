package com.rechain.dao.proposal.proposal.lifecycle.meeting;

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
import com.rechain.dao.proposal.proposal.draft.VersionRepository;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.state.Transition;
import com.rechain.dao.tally.rules.Rules;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Publishes the proposals that are the votes of meetings. */
@ApplicationScoped
public class MeetingProposals implements MeetingVotes {

    private final ProposalRepository proposals;
    private final VersionRepository versions;
    private final ProposalTransitions transitions;
    private final ProposalEvents events;
    private final Primary primary;

    MeetingProposals(
            ProposalRepository proposals,
            VersionRepository versions,
            ProposalTransitions transitions,
            ProposalEvents events,
            Primary primary) {
        this.proposals = proposals;
        this.versions = versions;
        this.transitions = transitions;
        this.events = events;
        this.primary = primary;
    }

    /** Publishes content that has complete rules and a start time. The chair is its author. */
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
        versions.save(vote, vote.authorId(), now);
        events.sendPublished(vote);
        transitions.saveAndAnnounce(vote, Transition.PUBLISHED, now);
    }

    /**
     * Locks a proposal. Event handlers lock it before its meeting, so all callers must keep that
     * order.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void lock(UUID id) {
        proposals.lock(id);
    }

    public Optional<ProposalRow> find(UUID id) {
        return ProposalRows.find(primary, id);
    }

    @Override
    public Optional<UUID> meetingOf(UUID proposalId) {
        return find(proposalId).map(ProposalRow::meeting).map(MeetingPart::meetingId);
    }
}
