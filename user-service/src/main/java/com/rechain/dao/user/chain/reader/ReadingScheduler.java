package com.rechain.dao.user.chain.reader;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.ReadingLease;
import com.rechain.dao.user.chain.reading.ReadingQueue;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.logging.Logger;

/**
 * Leases due readings (jobs that copy a token's balances from the chain) to a few worker threads.
 * Votes have their own workers, so daily scans never delay them. An idle instance polls the
 * database once a minute, or not at all if no chain is configured.
 */
@Singleton
public class ReadingScheduler {
    private static final Logger LOG = Logger.getLogger(ReadingScheduler.class);
    private static final Duration POLL = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final ReadingWorkerPool votes = new ReadingWorkerPool(BalanceReading.Kind.VOTE, 3);
    private final ReadingWorkerPool daily = new ReadingWorkerPool(BalanceReading.Kind.DAILY, 2);
    private final Set<ReadingLease> heldLeases = ConcurrentHashMap.newKeySet();
    private final Chains chains;
    private final ReadingWorker worker;
    private final Primary primary;
    private final DueWork work;
    private final Clock clock;
    private Instant renewAt = Instant.MIN;

    ReadingScheduler(
            Chains chains, ReadingWorker worker, Primary primary, DueWork work, Clock clock) {
        this.chains = chains;
        this.worker = worker;
        this.primary = primary;
        this.work = work;
        this.clock = clock;
    }

    /** The worker pool for one kind of reading; {@code nextPollAt} is when it polls next. */
    private record ReadingWorkerPool(
            BalanceReading.Kind kind, Semaphore workers, AtomicReference<Instant> nextPollAt) {
        ReadingWorkerPool(BalanceReading.Kind kind, int workers) {
            this(kind, new Semaphore(workers), new AtomicReference<>(Instant.MIN));
        }

        void pollNoLaterThan(Instant at) {
            nextPollAt.updateAndGet(planned -> at.isBefore(planned) ? at : planned);
        }
    }

    /** Polls for due readings immediately. Call it after committing a new reading. */
    public void wake(BalanceReading.Kind kind) {
        ReadingWorkerPool lane = kind == BalanceReading.Kind.VOTE ? votes : daily;
        lane.pollNoLaterThan(Instant.MIN);
        startIfDue(lane);
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (chains.isEmpty()) {
            return;
        }
        startIfDue(votes);
        startIfDue(daily);
        // Renew the leases here, because one step can outlast a lease when nodes time out.
        Instant now = clock.instant();
        if (now.isAfter(renewAt)) {
            renewAt = now.plus(ReadingLease.DURATION.dividedBy(3));
            heldLeases.forEach(lease -> primary.call(c -> lease.renew(c, now)));
        }
    }

    private void startIfDue(ReadingWorkerPool lane) {
        Instant now = clock.instant();
        if (!now.isBefore(lane.nextPollAt().get()) && lane.workers().tryAcquire()) {
            lane.nextPollAt().set(now.plus(POLL));
            Thread.ofVirtual().name("token-reader").start(() -> drain(lane));
        }
    }

    private void drain(ReadingWorkerPool lane) {
        try {
            work.drain(() -> runNextDue(lane));
        } catch (RuntimeException e) {
            lane.pollNoLaterThan(clock.instant().plus(RETRY));
            if (!work.isStopping()) {
                RetryLog.failedTo("read the holders of a token", LOG, e);
            }
        } finally {
            lane.workers().release();
        }
    }

    /** Tries to claim and run the next due reading; returns false if none is due. */
    private boolean runNextDue(ReadingWorkerPool lane) {
        BalanceReading next = primary.call(c -> ReadingQueue.next(c, lane.kind())).orElse(null);
        if (next == null) {
            return false;
        }
        Instant now = clock.instant();
        lane.pollNoLaterThan(next.dueAt());
        if (next.dueAt().isAfter(now)) {
            return false;
        }
        primary.call(c -> ReadingQueue.claim(c, next, now)).ifPresent(this::run);
        return true;
    }

    private void run(ReadingLease lease) {
        heldLeases.add(lease);
        try {
            worker.run(lease);
        } finally {
            heldLeases.remove(lease);
        }
    }
}
