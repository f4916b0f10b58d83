package com.rechain.dao.notification.facts.backfill;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/**
 * Reads the votes that were running when this service was installed, so that their voters are
 * reminded. Nothing waits for it: it continues until everything is read, in every instance.
 */
@ApplicationScoped
public class RunningVotes {

    private final ProposalBackfill proposals;
    private volatile boolean finished;

    RunningVotes(ProposalBackfill proposals) {
        this.proposals = proposals;
    }

    void stop(@Observes ShutdownEvent event) {
        finished = true;
    }

    @Scheduled(
            identity = "read the votes that are running",
            every = "5s",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void read() {
        while (!finished) {
            finished = !proposals.readRunning();
        }
    }
}
