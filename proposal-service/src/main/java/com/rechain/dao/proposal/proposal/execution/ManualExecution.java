package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionRepository;
import com.rechain.dao.proposal.proposal.state.Timelock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Shows the execution of a proposal. For admins, it retries failed actions and marks manual ones as
 * done. Callers check the role.
 */
@ApplicationScoped
public class ManualExecution {
    private final ProposalRepository proposals;
    private final ActionRepository actions;
    private final Clock clock;

    ManualExecution(ProposalRepository proposals, ActionRepository actions, Clock clock) {
        this.proposals = proposals;
        this.actions = actions;
        this.clock = clock;
    }

    ExecutionView view(ProposalRow row) {
        return ExecutionView.of(
                row, actions.list(row.id()), actions.attempts(row.id()), clock.instant());
    }

    /** Retries all actions that are not done, at once. */
    @Transactional
    ExecutionOutcome retry(UUID id) {
        return whenOpen(
                id,
                (proposal, now) -> {
                    actions.retry(id);
                    return continueNow(proposal, now);
                });
    }

    /** Marks the manual action at {@code position} as done. */
    @Transactional
    ExecutionOutcome markDone(UUID id, int position, UUID by, String note) {
        return whenOpen(
                id,
                (proposal, now) -> {
                    if (!isNextManualAction(proposal, position)) {
                        return new ExecutionOutcome.NotNextManualAction(position);
                    }
                    actions.markDone(id, position, by, note, now);
                    return continueNow(proposal, now);
                });
    }

    /** Locks the proposal, and applies {@code step} if its actions may run now. */
    private ExecutionOutcome whenOpen(
            UUID id, BiFunction<Proposal, Instant, ExecutionOutcome> step) {
        Instant now = clock.instant();
        return proposals
                .lock(id)
                .map(proposal -> refuse(proposal, now).orElseGet(() -> step.apply(proposal, now)))
                .orElseGet(() -> new ExecutionOutcome.Gone(id));
    }

    private Optional<ExecutionOutcome> refuse(Proposal proposal, Instant now) {
        Timelock lock = proposal.timelock();
        if (!proposal.status().isPendingExecution() || lock == null || !lock.isOpenAt(now)) {
            return Optional.of(
                    new ExecutionOutcome.NotOpen(proposal.stateAt(now), etaAhead(proposal, now)));
        }
        UUID predecessor = proposal.plan().predecessorId();
        if (predecessor != null && !proposals.isFulfilled(predecessor)) {
            return Optional.of(
                    new ExecutionOutcome.WaitsForPredecessor(proposal.stateAt(now), predecessor));
        }
        return proposal.lease().isHeldAt(now)
                ? Optional.of(new ExecutionOutcome.ActionRunning())
                : Optional.empty();
    }

    private static @Nullable Instant etaAhead(Proposal proposal, Instant now) {
        Timelock lock = proposal.timelock();
        return proposal.status().isPendingExecution() && lock != null && now.isBefore(lock.eta())
                ? lock.eta()
                : null;
    }

    private boolean isNextManualAction(Proposal proposal, int position) {
        List<Action> plan = proposal.plan().actions();
        return position >= 1
                && position <= plan.size()
                && plan.get(position - 1) instanceof Action.Manual
                && actions.firstUnfinished(proposal.id())
                        .filter(row -> row.position() == position)
                        .isPresent();
    }

    /** Makes the proposal due now, so that the scheduler continues with the next action. */
    private ExecutionOutcome continueNow(Proposal proposal, Instant now) {
        proposal.checkAgainAt(now, now);
        proposals.flush();
        return new ExecutionOutcome.Changed(view(ProposalRow.of(proposal)));
    }
}
