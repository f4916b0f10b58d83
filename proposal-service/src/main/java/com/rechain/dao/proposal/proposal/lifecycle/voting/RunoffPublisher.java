package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.content.Runoff;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.draft.VersionRepository;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Publishes the runoff after a tie, or for want of a majority. It does so in the transaction that
 * records the result, so a vote has at most one runoff.
 */
@ApplicationScoped
public class RunoffPublisher {
    private final ProposalRepository proposals;
    private final VersionRepository versions;
    private final ProposalEvents events;
    private final Event<ProposalChanged> changes;

    RunoffPublisher(
            ProposalRepository proposals,
            VersionRepository versions,
            ProposalEvents events,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.versions = versions;
        this.events = events;
        this.changes = changes;
    }

    /**
     * Publishes the runoff of {@code first}, if its frozen rules ask for one. The runoff has the
     * same terms, even if the settings of the space have changed.
     */
    @Transactional(TxType.MANDATORY)
    void publishIfRequired(
            Proposal first, ProposalOutcome outcome, CertifiedResult result, Instant now) {
        result.runoff(VotingSystems.rulesOf(first.wording()), outcome)
                .ifPresent(runoff -> publish(first, runoff, now));
    }

    private void publish(Proposal first, Runoff runoff, Instant now) {
        List<Integer> options = runoff.options();
        int choices = first.wording().choices().size();
        if (options.size() < 2 || options.stream().anyMatch(o -> o < 1 || o > choices)) {
            throw new PoisonEventException("its tied options are not options of the proposal");
        }
        Proposal next =
                first.runoff(Ids.next(), proposals.allocateNumber(first.spaceId()), runoff, now);
        proposals.persistAndFlush(next);
        next.publish(
                runoff.rules(),
                Objects.requireNonNull(first.enactment().terms(), "The proposal has no terms"),
                now,
                now);
        proposals.index(next);
        versions.keep(next, next.authorId(), now);
        events.published(next);
        changes.fire(new ProposalChanged(next.id(), next.spaceId(), Transition.PUBLISHED));
    }
}
