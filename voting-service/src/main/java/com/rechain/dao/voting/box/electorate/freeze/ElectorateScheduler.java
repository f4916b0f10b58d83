package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.voting.box.BoxPublished;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeaseRows;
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

/** Freezes the electorates of votes that have started. Runs on every instance. */
@ApplicationScoped
public class ElectorateScheduler {
    private static final Logger LOG = Logger.getLogger(ElectorateScheduler.class);

    private final DueWork work;
    private final AtomicBoolean running = new AtomicBoolean();
    private final ElectorateFreezer freezer;
    private final BooleanSupplier isDue;

    private final Clock clock;

    ElectorateScheduler(ElectorateFreezer freezer, DueWork work, Clock clock) {
        this.work = work;
        this.freezer = freezer;

        this.clock = clock;
        isDue = work.watch("electorates", LeaseRows::anyDue);
    }

    @Scheduled(
            identity = "freeze electorates",
            every = "${dao.electorate.every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    @RunOnVirtualThread
    void tick() {
        if (!running.get() && isDue.getAsBoolean()) {
            alone(() -> work.drain(freezer::freezeSome));
        }
    }

    /** A vote that starts when it is published does not wait for the next tick. */
    void published(@Observes(during = TransactionPhase.AFTER_SUCCESS) BoxPublished published) {
        if (published.box().startsAt().isBefore(clock.instant())) {
            Thread.startVirtualThread(() -> alone(() -> freezer.freezeNew(published)));
        }
    }

    /** Does nothing while this instance freezes another electorate. A later tick finds the work. */
    private void alone(Runnable freeze) {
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
