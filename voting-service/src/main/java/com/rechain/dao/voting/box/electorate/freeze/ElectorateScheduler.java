package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.voting.box.BoxPublished;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeaseRows;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/**
 * Freezes the electorates of votes that have started. An instance has one worker for votes of
 * members and one for token votes; each freezes one electorate at a time.
 */
@ApplicationScoped
public class ElectorateScheduler {
    private static final Logger LOG = Logger.getLogger(ElectorateScheduler.class);

    private final DueWork work;

    private final ElectorateFreezer freezer;
    private final Worker members;
    private final Worker tokenHolders;

    private final Clock clock;

    ElectorateScheduler(ElectorateFreezer freezer, DueWork work, Clock clock) {
        this.work = work;
        this.freezer = freezer;

        this.clock = clock;
        members = new Worker(FreezeQueue.MEMBERS);
        tokenHolders = new Worker(FreezeQueue.HOLDERS);
    }

    @Scheduled(
            identity = "freeze electorates",
            every = "${dao.electorate.every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    @RunOnVirtualThread
    void tick() {
        if (tokenHolders.hasWork()) {
            Thread.startVirtualThread(tokenHolders::drain);
        }
        if (members.hasWork()) {
            members.drain();
        }
    }

    /** A vote that starts when it is published does not wait for the next tick. */
    void published(@Observes(during = TransactionPhase.AFTER_SUCCESS) BoxPublished published) {
        if (published.box().startsAt().isBefore(clock.instant())) {
            Worker worker =
                    switch (published.box().kind().freezeLane()) {
                        case MEMBERS -> members;
                        case HOLDERS -> tokenHolders;
                    };
            Thread.startVirtualThread(() -> worker.runIfIdle(() -> freezer.freezeNew(published)));
        }
    }

    private final class Worker {
        private final AtomicBoolean running = new AtomicBoolean();
        private final FreezeQueue lane;
        private final BooleanSupplier isDue;

        Worker(FreezeQueue lane) {
            this.lane = lane;
            isDue = work.watch("electorates of " + lane, now -> LeaseRows.anyDue(lane, now));
        }

        boolean hasWork() {
            return !running.get() && isDue.getAsBoolean();
        }

        void drain() {
            runIfIdle(() -> work.drain(() -> freezer.freezeSome(lane)));
        }

        /** Does nothing if this worker is busy. A later tick picks up the skipped work. */
        void runIfIdle(Runnable freeze) {
            if (running.compareAndSet(false, true)) {
                try {
                    freeze.run();
                } catch (RuntimeException e) {
                    RetryLog.failedTo("freeze electorates", LOG, e);
                } finally {
                    running.set(false);
                }
            }
        }
    }
}
