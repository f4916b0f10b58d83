package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionRepository;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionResult;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionRow;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionStatus;
import com.rechain.dao.proposal.proposal.execution.attempt.LeasedAction;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Timelock;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides which action is carried out next, and records the result. Each method is one transaction
 * under the lock of the proposal. Between two transactions the proposal is leased: other instances
 * skip it, and requests to stop it are refused.
 */
@ApplicationScoped
public class ExecutionService {
    private static final int MAX_DOUBLINGS = 10;

    private final ProposalRepository proposals;
    private final ActionRepository actions;
    private final ProposalEvents events;
    private final ProposalConfig.Execution config;
    private final Clock clock;
    private final Event<ProposalChanged> changes;

    ExecutionService(
            ProposalRepository proposals,
            ActionRepository actions,
            ProposalEvents events,
            ProposalConfig config,
            Clock clock,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.actions = actions;
        this.events = events;
        this.config = config.execution();
        this.clock = clock;
        this.changes = changes;
    }

    /** Stores the actions of a proposal that has just succeeded. */
    void addActions(@Observes ProposalChanged concluded) {
        if (concluded.transition() == Transition.CONCLUDED) {
            Proposal proposal = proposals.findById(concluded.proposalId());
            if (proposal.status() == ProposalStatus.TIMELOCKED) {
                actions.add(proposal.id(), proposal.plan().actions().size());
            }
        }
    }

    /** A lease on a proposal: only the caller may run its actions until {@code leasedUntil}. */
    record Claim(UUID proposalId, Instant leasedUntil) {}

    /** The number of due proposals, and the leases on those whose actions must run now. */
    record DueProposals(int count, List<Claim> claims) {}

    /** Leases due proposals to the caller, and sends an event for each one that has expired. */
    @Transactional
    DueProposals claimDue() {
        Instant now = clock.instant();
        List<Proposal> due =
                new ArrayList<>(
                        proposals.lockDueExecutions(
                                ProposalStatus.TIMELOCKED, now, config.parallel()));
        due.addAll(proposals.lockDueExecutions(ProposalStatus.FALTERED, now, config.parallel()));
        List<Claim> claims =
                due.stream()
                        .map(proposal -> claim(proposal, now))
                        .flatMap(Optional::stream)
                        .toList();
        return new DueProposals(due.size(), claims);
    }

    /** Begins an attempt at the next action and renews the lease; empty if none can run now. */
    @Transactional
    Optional<LeasedAction> beginNextAction(Claim claim) {
        Instant now = clock.instant();
        Proposal proposal = proposals.lock(claim.proposalId()).orElseThrow();
        if (!proposal.lease().isHeldUntil(claim.leasedUntil())) {
            return Optional.empty();
        }
        Optional<ActionRow> first = actions.firstUnfinished(proposal.id());
        if (first.isEmpty()) {
            finish(proposal, now);
            return Optional.empty();
        }
        if (!mayRunActions(proposal, now)) {
            return Optional.empty();
        }
        ActionRow row = first.get();
        if (needsAdmin(proposal, row)) {
            waitForAdmin(proposal, now);
            return Optional.empty();
        }
        Instant until = now.plus(config.lease());
        proposal.lease(until, now);
        int attempt = actions.begin(proposal.id(), row.position(), now);
        return Optional.of(
                new LeasedAction(
                        proposal.identity(),
                        proposal.wording().title(),
                        Objects.requireNonNull(proposal.signingAndExecution().actionsHash()),
                        action(proposal, row),
                        proposal.scale().decimals(),
                        row.position(),
                        row.executionId(),
                        attempt,
                        row.tries() + 1,
                        until));
    }

    /**
     * Records the result of {@code leased}.
     *
     * @return the claim for the next action; empty if none may follow now
     */
    @Transactional
    Optional<Claim> recordResult(LeasedAction leased, ActionResult result) {
        Instant now = clock.instant();
        Proposal proposal = proposals.lock(leased.proposalId()).orElseThrow();
        actions.end(leased, result, now);
        if (result instanceof ActionResult.Done) {
            // The action is done, even if another instance holds the lease by now.
            actions.markDone(leased.proposalId(), leased.position(), null, null, now);
        }
        if (!proposal.lease().isHeldUntil(leased.leasedUntil())) {
            return Optional.empty();
        }
        return switch (result) {
            case ActionResult.Done _ when needsAdmin(proposal) -> {
                waitForAdmin(proposal, now);
                yield Optional.empty();
            }
            case ActionResult.Done _ -> Optional.of(new Claim(proposal.id(), leased.leasedUntil()));
            case ActionResult.Unsure _ when leased.tries() < config.tries() -> {
                proposal.checkAgainAt(
                        cappedAtExpiry(now.plus(backoffAfter(leased.tries())), proposal), now);
                yield Optional.empty();
            }
            case ActionResult.Unsure _, ActionResult.Refused _ -> {
                recordFailure(proposal, leased, result.detail(), now);
                yield Optional.empty();
            }
        };
    }

    private Optional<Claim> claim(Proposal proposal, Instant now) {
        Timelock lock = timelockOf(proposal);
        if (!now.isBefore(lock.expiresAt()) && actions.firstUnfinished(proposal.id()).isEmpty()) {
            // All actions are done, and the last one began before the deadline.
            finish(proposal, now);
            return Optional.empty();
        }
        if (!now.isBefore(lock.expiresAt())) {
            proposal.checkAgainAt(null, now);
            events.sendExpired(proposal, lock.expiresAt());
            fire(proposal, Transition.EXPIRED);
            return Optional.empty();
        }
        if (!isPredecessorDone(proposal)) {
            proposal.checkAgainAt(cappedAtExpiry(now.plus(config.backoff()), proposal), now);
            return Optional.empty();
        }
        if (needsAdmin(proposal)) {
            waitForAdmin(proposal, now);
            return Optional.empty();
        }
        Instant until = now.plus(config.lease());
        proposal.lease(until, now);
        return Optional.of(new Claim(proposal.id(), until));
    }

    private boolean isPredecessorDone(Proposal proposal) {
        UUID predecessor = proposal.plan().predecessorId();
        return predecessor == null || proposals.isFulfilled(predecessor);
    }

    /** Whether the next action needs an admin: to do it, or to retry it. */
    private boolean needsAdmin(Proposal proposal) {
        return actions.firstUnfinished(proposal.id())
                .filter(row -> needsAdmin(proposal, row))
                .isPresent();
    }

    private static boolean needsAdmin(Proposal proposal, ActionRow row) {
        return row.status() == ActionStatus.FAILED
                || action(proposal, row) instanceof Action.Manual;
    }

    private static Action action(Proposal proposal, ActionRow row) {
        return proposal.plan().actions().get(row.position() - 1);
    }

    /** Ends the lease, so that requests of users, such as a veto, are not refused. */
    private static void waitForAdmin(Proposal proposal, Instant now) {
        proposal.checkAgainAt(timelockOf(proposal).expiresAt(), now);
    }

    private void finish(Proposal proposal, Instant now) {
        proposal.markExecuted(now);
        events.sendExecuted(proposal, now);
        fire(proposal, Transition.EXECUTED);
    }

    private void recordFailure(Proposal proposal, LeasedAction leased, String detail, Instant now) {
        actions.markFailed(proposal.id(), leased.position());
        proposal.markActionFailed(now);
        events.sendExecutionFailed(proposal, leased.position(), detail, now);
        fire(proposal, Transition.FALTERED);
    }

    private void fire(Proposal proposal, Transition transition) {
        changes.fire(new ProposalChanged(proposal.id(), proposal.spaceId(), transition));
    }

    private static boolean mayRunActions(Proposal proposal, Instant now) {
        return proposal.status().isPendingExecution() && timelockOf(proposal).isOpenAt(now);
    }

    private Duration backoffAfter(int tries) {
        return config.backoff().multipliedBy(1L << Math.min(tries - 1, MAX_DOUBLINGS));
    }

    private static Instant cappedAtExpiry(Instant wanted, Proposal proposal) {
        Instant expiresAt = timelockOf(proposal).expiresAt();
        return wanted.isBefore(expiresAt) ? wanted : expiresAt;
    }

    private static Timelock timelockOf(Proposal proposal) {
        return Objects.requireNonNull(proposal.timelock(), "The proposal has no timelock");
    }
}
