package com.rechain.dao.notification.facts.backfill;

import com.rechain.dao.platform.background.schedule.DueWork;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Imports the votes that were running when this service was installed, so that their voters get
 * reminders. Every instance runs this in the background until all of them are imported.
 */
@ApplicationScoped
public class RunningVoteImport {

    private final DueWork work;
    private final ProposalBackfill proposals;
    private volatile boolean finished;

    RunningVoteImport(ProposalBackfill proposals, DueWork work) {
        this.work = work;
        this.proposals = proposals;
    }

    @Scheduled(
            identity = "read the votes that are running",
            every = "5s",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void read() {
        if (!finished) {
            work.drain(proposals::importNextPage);
            finished = true;
        }
    }
}
