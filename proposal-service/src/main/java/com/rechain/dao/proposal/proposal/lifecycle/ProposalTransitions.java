package com.rechain.dao.proposal.proposal.lifecycle;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.proposal.proposal.Cancellation;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.sorting.SortKeyHistory;
import com.rechain.dao.proposal.proposal.sorting.SortKeys;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/**
 * Changes proposals at the request of users. It locks the row, applies one step, keeps the previous
 * sort keys for lists, and tells the rest of this service with {@link ProposalChanged}.
 */
@ApplicationScoped
public class ProposalTransitions {
    private final ProposalRepository proposals;
    private final SortKeyHistory sorting;
    private final Clock clock;
    private final Event<MeetingVoteEnded> meetings;
    private final Event<ProposalChanged> changes;

    ProposalTransitions(
            ProposalRepository proposals,
            SortKeyHistory sorting,
            Clock clock,
            Event<MeetingVoteEnded> meetings,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.sorting = sorting;
        this.clock = clock;
        this.meetings = meetings;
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
        sorting.keep(proposal.id(), before, proposal.sortKeys(), now);
        return outcome;
    }

    /** Stores the changed {@code proposal} and fires {@link ProposalChanged}. */
    public LifecycleOutcome done(Proposal proposal, Transition transition, Instant now) {
        proposals.flush();
        MeetingPart part = proposal.meeting();
        if (part != null && transition == Transition.CANCELED) {
            Cancellation cancellation =
                    Objects.requireNonNull(ProposalRow.of(proposal).milestones().cancellation());
            meetings.fire(
                    new MeetingVoteEnded(
                            part.meetingId(),
                            proposal.id(),
                            new MeetingVoteEnded.Canceled(cancellation)));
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
