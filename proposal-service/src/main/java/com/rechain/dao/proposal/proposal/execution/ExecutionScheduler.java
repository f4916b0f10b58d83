package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.execution.ExecutionService.Claim;
import com.rechain.dao.proposal.proposal.execution.ExecutionService.DueProposals;
import com.rechain.dao.proposal.proposal.execution.attempt.LeasedAction;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/** Polls in every instance for due actions of accepted proposals, and carries them out. */
@ApplicationScoped
public class ExecutionScheduler {
    private static final Logger LOG = Logger.getLogger(ExecutionScheduler.class);

    private final DueWork work;
    private final ExecutionService executions;
    private final ActionRunner runner;
    private final BooleanSupplier isDue;

    ExecutionScheduler(ExecutionService executions, ActionRunner runner, DueWork work) {
        this.work = work;
        isDue = work.watch("executions", ProposalRepository::anyDueExecution);
        this.executions = executions;
        this.runner = runner;
    }

    @Scheduled(
            identity = "find proposals with due actions",
            every = "${dao.proposal.scheduler.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (isDue.getAsBoolean()) {
            work.drain(() -> runDue() > 0);
        }
    }

    private int runDue() {
        DueProposals found = executions.claimDue();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            found.claims().forEach(claim -> executor.execute(() -> run(claim)));
        }
        return found.count();
    }

    /** Carries out one action after another, until one fails or none is left. */
    private void run(Claim first) {
        try {
            Optional<Claim> claim = Optional.of(first);
            while (claim.isPresent() && !work.isStopping()) {
                Optional<LeasedAction> next = executions.beginNextAction(claim.get());
                claim = next.flatMap(leased -> executions.recordResult(leased, runner.run(leased)));
            }
        } catch (RuntimeException e) {
            // When the lease has expired, any instance continues.
            RetryLog.failedTo("carry out the actions of proposal " + first.proposalId(), LOG, e);
        }
    }
}
