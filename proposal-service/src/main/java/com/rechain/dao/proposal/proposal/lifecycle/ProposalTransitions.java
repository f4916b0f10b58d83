package com.rechain.dao.proposal.proposal.lifecycle;

import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
import com.rechain.dao.proposal.proposal.sorting.SortKeyHistory;
import com.rechain.dao.proposal.proposal.sorting.SortKeys;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;

/**
 * Changes proposals at the request of users. It locks the row, applies one step, saves the previous
 * sort keys for lists, and notifies the rest of this service with {@link ProposalChanged}.
 */
@ApplicationScoped
public class ProposalTransitions {
    private final ProposalRepository proposals;
    private final SortKeyHistory sorting;
    private final Clock clock;
    private final VoteKinds kinds;
    private final Event<ProposalChanged> changes;

    ProposalTransitions(
            ProposalRepository proposals,
            SortKeyHistory sorting,
            Clock clock,
            VoteKinds kinds,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.sorting = sorting;
        this.clock = clock;
        this.kinds = kinds;
        this.changes = changes;
    }

    /** One change of a proposal, such as publishing it. The current transaction holds its lock. */
    public interface Step {
        LifecycleOutcome apply(Proposal proposal, Instant now);
    }

    /** Applies {@code step} under the lock of the proposal {@code id}. It needs a transaction. */
    public LifecycleOutcome withLock(UUID id, Step step) {
        Instant now = clock.instant();
        return proposals
                .lock(id)
                .map(proposal -> apply(step, proposal, now))
                .orElseGet(() -> new LifecycleOutcome.Gone(id));
    }

    private LifecycleOutcome apply(Step step, Proposal proposal, Instant now) {
        SortKeys before = proposal.sortKeys();
        LifecycleOutcome outcome = step.apply(proposal, now);
        sorting.recordIfChanged(proposal.id(), before, proposal.sortKeys(), now);
        return outcome;
    }

    /** Stores the changed {@code proposal} and fires {@link ProposalChanged}. */
    public LifecycleOutcome saveAndAnnounce(Proposal proposal, Transition transition, Instant now) {
        proposals.flush();
        if (transition == Transition.CANCELED) {
            ProposalRow vote = ProposalRow.of(proposal);
            kinds.of(vote).onCanceled(vote);
        }
        changes.fire(new ProposalChanged(proposal.id(), proposal.spaceId(), transition));
        return new LifecycleOutcome.Changed(view(proposal, now));
    }

    /** The outcome if the state of {@code proposal} does not allow the change. */
    public static LifecycleOutcome wrongState(Proposal proposal, Instant now) {
        return new LifecycleOutcome.WrongState(view(proposal, now));
    }

    public static ProposalView view(Proposal proposal, Instant now) {
        return ProposalView.of(ProposalRow.of(proposal), now);
    }
}
