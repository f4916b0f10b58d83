package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.lifecycle.LifecycleOutcome;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalTransitions;
import com.rechain.dao.proposal.proposal.lifecycle.kind.VoteKinds;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.Transition;
import com.rechain.dao.tally.rules.ChangeOfVote;
import com.rechain.dao.tally.rules.Rules;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records in a proposal that one of its candidates has withdrawn, and relays that to
 * notification-service, which does not read the ballots topic.
 */
@ApplicationScoped
public class WithdrawalEventHandler implements EventHandler {

    private final ProposalTransitions transitions;
    private final StartAnnouncer starts;
    private final ProposalEvents events;
    private final EventPayloads payloads;
    private final VoteKinds kinds;

    WithdrawalEventHandler(
            ProposalTransitions transitions,
            StartAnnouncer starts,
            ProposalEvents events,
            EventPayloads payloads,
            VoteKinds kinds) {
        this.kinds = kinds;
        this.transitions = transitions;
        this.starts = starts;
        this.events = events;
        this.payloads = payloads;
    }

    record CandidateWithdrawn(
            @Nullable UUID proposalId, int choice, @Nullable Instant withdrawnAt) {}

    /** {@code proposal.candidate-withdrawn.v1}. {@code changeable}: voters can change ballots. */
    record NamedWithdrawal(
            UUID proposalId,
            UUID spaceId,
            int choice,
            String candidate,
            boolean changeable,
            Instant withdrawnAt) {}

    @Override
    public Set<String> types() {
        return Set.of("candidate.withdrawn.v1");
    }

    @Override
    public void handle(Event event) {
        CandidateWithdrawn withdrawn = payloads.read(event, CandidateWithdrawn.class);
        UUID proposalId = withdrawn.proposalId();
        Instant at = withdrawn.withdrawnAt();
        if (proposalId == null || at == null) {
            throw new PoisonEventException("it has no proposalId or no withdrawnAt");
        }
        transitions.withLock(
                proposalId, (proposal, now) -> withdraw(proposal, withdrawn.choice(), at, now));
    }

    private LifecycleOutcome withdraw(Proposal proposal, int choice, Instant at, Instant now) {
        if (choice < 1 || choice > proposal.wording().choices().size()) {
            throw new PoisonEventException("its choice is no option of the proposal");
        }
        if (proposal.stateAt(now) == ProposalState.ACTIVE) {
            // Send the start event first: voters are notified only of withdrawals after it.
            starts.announceIfDue(proposal, now);
        }
        proposal.withdraw(choice, now);
        NamedWithdrawal named = named(proposal, choice, at);
        ProposalRow vote = ProposalRow.of(proposal);
        events.append("proposal.candidate-withdrawn.v1", vote, named);
        kinds.of(vote).onCandidateWithdrawn(vote, named.candidate());
        return transitions.saveAndAnnounce(proposal, Transition.CANDIDATE_WITHDRAWN, now);
    }

    private static NamedWithdrawal named(Proposal proposal, int choice, Instant at) {
        Rules rules = Rules.parse(Objects.requireNonNull(proposal.wording().rules())).orElseThrow();
        return new NamedWithdrawal(
                proposal.id(),
                proposal.spaceId(),
                choice,
                proposal.wording().choices().get(choice - 1),
                rules.changeOfVote() == ChangeOfVote.UNTIL_CLOSE,
                at);
    }
}
