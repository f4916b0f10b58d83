package com.rechain.dao.voting.counting.closing;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Closes votes that have ended. Runs on every instance. */
@ApplicationScoped
public class ClosingScheduler {
    private final VoteCloser closer;
    private final BooleanSupplier hasEndedVotes;
    private final BooleanSupplier hasOverduePaperBallots;

    ClosingScheduler(VoteCloser closer, ClosingConfig config, DueWork work) {
        hasEndedVotes =
                work.watch("closing", now -> List.of(BoxRows.anyEnded(now.minus(config.grace()))));
        hasOverduePaperBallots = work.watch("sheets", now -> List.of(TellerSheetRows.overdue(now)));
        this.closer = closer;
    }

    @Scheduled(
            identity = "close the votes that have ended",
            every = "${dao.closing.every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    @RunOnVirtualThread
    void closeDue() {
        if (hasEndedVotes.getAsBoolean()) {
            closer.closeDue();
        }
        if (hasOverduePaperBallots.getAsBoolean()) {
            closer.cancelOverdue();
        }
    }
}
