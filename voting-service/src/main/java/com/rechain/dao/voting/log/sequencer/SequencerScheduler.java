package com.rechain.dao.voting.log.sequencer;

import com.rechain.dao.platform.background.event.outbox.OutboxConfig;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.log.LogResource;
import com.rechain.dao.voting.log.LogSigner;
import com.rechain.dao.voting.log.store.LogPositionWaiter;
import com.rechain.dao.voting.log.store.LogQueueRows;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Runs this instance's {@link Sequencer}, which appends queued entries to the public log. It has
 * its own timer, because while ballots arrive it must run more often than Quarkus' scheduler
 * allows.
 */
@ApplicationScoped
public class SequencerScheduler {
    private static final Logger LOG = Logger.getLogger(SequencerScheduler.class);
    private static final long PAUSE_MILLIS = 400;

    /** The kind of cache tag that is announced when a vote gets new ballots. */
    private static final String VOTE_TAG = "vote";

    /** How often an idle sequencer runs anyway, to check the checkpoint and its key. */
    private static final long IDLE_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final DueWork work;
    private final Primary primary;

    private final Invalidations invalidations;
    private final Sequencer sequencer;
    private final BooleanSupplier isDue;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("log-sequencer").factory());
    private final AtomicBoolean stepRequested = new AtomicBoolean();
    private volatile long lastStepNanos = System.nanoTime() - IDLE_PAUSE_NANOS;
    private boolean hasNewOrigin;

    SequencerScheduler(
            @ConfigProperty(name = "dao.public-url") String publicUrl,
            Primary primary,
            CacheRegistry caches,
            LogSigner signer,
            Invalidations invalidations,
            OutboxConfig outbox,
            MeterRegistry metrics,
            Clock clock,
            DueWork work) {
        this.work = work;
        isDue = work.watch("log", _ -> List.of(LogQueueRows.any()));
        this.primary = primary;
        caches.observe((tag, _) -> {
            String kind = Tags.kind(tag);
            if (kind.equals(VOTE_TAG) || kind.equals(LogPositionWaiter.WAITING_TAG)) {
                stepRequested.set(true);
            }
        });
        this.invalidations = invalidations;
        LogOriginTracker origins =
                new LogOriginTracker(publicUrl, signer, () -> hasNewOrigin = true);
        sequencer = new Sequencer(origins, signer, outbox.relays());
        metrics.gauge("dao.log.entries", origins, LogOriginTracker::size);
        metrics.gauge(
                "dao.log.oldest.age.seconds",
                sequencer,
                running ->
                        running.oldestQueued()
                                .map(at -> Duration.between(at, clock.instant()).toSeconds())
                                .orElse(0L));
    }

    void start(@Observes StartupEvent event) {
        timer.scheduleWithFixedDelay(this::tick, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent event) {
        timer.shutdown();
    }

    @Scheduled(
            identity = "look for entries of the public log",
            every = "1s",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void look() {
        if (isDue.getAsBoolean() || System.nanoTime() - lastStepNanos >= IDLE_PAUSE_NANOS) {
            stepRequested.set(true);
        }
    }

    private void tick() {
        try {
            if (stepRequested.getAndSet(false)) {
                work.drain(() -> primary.call(sequencer::step) == Sequencer.Step.BEHIND);
                lastStepNanos = System.nanoTime();
            }
            if (hasNewOrigin) {
                invalidations.now(List.of(LogResource.TILES));
                hasNewOrigin = false;
            }
        } catch (RuntimeException e) {
            if (!timer.isShutdown()) {
                RetryLog.failedTo("extend the public log", LOG, e);
            }
        }
    }
}
