package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Sends the "started" event of each opened vote exactly once, even if several instances run. It
 * locks the row, and marks it in the transaction of the event.
 */
@ApplicationScoped
public class StartAnnouncer {
    private final ProposalRepository proposals;
    private final ProposalEvents events;
    private final ProposalConfig config;
    private final Clock clock;
    private final Event<ProposalChanged> changes;

    StartAnnouncer(
            ProposalRepository proposals,
            ProposalEvents events,
            ProposalConfig config,
            Clock clock,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.events = events;
        this.config = config;
        this.clock = clock;
        this.changes = changes;
    }

    /** Announces one batch of opened votes. Returns their opening times; empty if none was due. */
    @Transactional
    public List<Instant> announceDue() {
        Instant now = clock.instant();
        return proposals.lockDueStarts(now, config.scheduler().batch()).stream()
                .map(proposal -> announce(proposal, now))
                .toList();
    }

    /**
     * Announces the start of {@code proposal} if it is due and was not announced yet. The current
     * transaction must hold its lock.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void announceIfDue(Proposal proposal, Instant now) {
        Instant opensAt = proposal.timeline().opensAt();
        if (proposal.timestamps().startedAt() == null
                && opensAt != null
                && !now.isBefore(opensAt)
                && opensAt.isBefore(proposal.timeline().endsAt())) {
            announce(proposal, now);
        }
    }

    private Instant announce(Proposal proposal, Instant now) {
        Instant opensAt = Objects.requireNonNull(proposal.timeline().opensAt());
        proposal.start(opensAt, now);
        events.sendStarted(proposal, opensAt);
        changes.fire(new ProposalChanged(proposal.id(), proposal.spaceId(), Transition.STARTED));
        return opensAt;
    }
}
