package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.Runoff;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.draft.VersionRepository;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.kind.CertifiedResult;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKind;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * A vote outside a meeting. After a tie or a missing majority, it publishes the runoff in the
 * transaction that records the result, so a vote has at most one runoff.
 */
@ApplicationScoped
@Priority(-1)
class OrdinaryVoteKind implements VoteKind {
    private final ProposalRepository proposals;
    private final VersionRepository versions;
    private final ProposalEvents events;
    private final Event<ProposalChanged> changes;
    private final Clock clock;

    OrdinaryVoteKind(
            ProposalRepository proposals,
            VersionRepository versions,
            ProposalEvents events,
            Event<ProposalChanged> changes,
            Clock clock) {
        this.proposals = proposals;
        this.versions = versions;
        this.events = events;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public boolean appliesTo(ProposalRow vote) {
        return true;
    }

    /**
     * Publishes the runoff of the vote, if its frozen rules ask for one. The runoff keeps the first
     * vote's frozen settings, even if the space has changed them since.
     */
    @Override
    @Transactional(TxType.MANDATORY)
    public void onDecided(ProposalRow vote, ProposalOutcome outcome, CertifiedResult result) {
        // The transaction has already loaded the entity, so finding it runs no statement.
        result.runoff(VotingSystems.rulesOf(vote.wording()), outcome)
                .ifPresent(runoff -> publish(proposals.findById(vote.id()), runoff));
    }

    private void publish(Proposal first, Runoff runoff) {
        Instant now = clock.instant();
        List<Integer> options = runoff.options();
        int choices = first.wording().choices().size();
        if (options.size() < 2 || options.stream().anyMatch(o -> o < 1 || o > choices)) {
            throw new PoisonEventException("its tied options are not options of the proposal");
        }
        Proposal next =
                first.createRunoff(
                        Ids.next(), proposals.allocateNumber(first.spaceId()), runoff, now);
        proposals.persistAndFlush(next);
        next.publish(
                runoff.rules(),
                Objects.requireNonNull(
                        first.signingAndExecution().frozenSettings(), "The proposal has no terms"),
                now,
                now);
        proposals.index(next);
        versions.save(next, next.authorId(), now);
        events.sendPublished(next);
        changes.fire(new ProposalChanged(next.id(), next.spaceId(), Transition.PUBLISHED));
    }
}
