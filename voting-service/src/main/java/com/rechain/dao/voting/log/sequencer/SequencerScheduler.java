package com.rechain.dao.voting.log.sequencer;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.event.outbox.OutboxConfig;
import com.rechain.dao.platform.failure.RetryLog;
import com.rechain.dao.platform.sql.Primary;
import com.rechain.dao.voting.log.LogResource;
import com.rechain.dao.voting.log.LogSigner;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Runs the sequencer of this instance, more often than Quarkus' scheduler can. */
@ApplicationScoped
public class SequencerScheduler {
    private static final Logger LOG = Logger.getLogger(SequencerScheduler.class);
    private static final long PAUSE_MILLIS = 400;

    private final Primary primary;
    private final Scheduler scheduler;
    private final Invalidations invalidations;
    private final Sequencer sequencer;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("log-sequencer").factory());
    private Sequencer.Step last = Sequencer.Step.IDLE;
    private boolean hasNewOrigin;

    SequencerScheduler(
            @ConfigProperty(name = "dao.public-url") String publicUrl,
            Primary primary,
            Scheduler scheduler,
            LogSigner signer,
            Invalidations invalidations,
            OutboxConfig outbox,
            MeterRegistry metrics,
            Clock clock) {
        this.primary = primary;
        this.scheduler = scheduler;
        this.invalidations = invalidations;
        Origins origins = new Origins(publicUrl, signer, () -> hasNewOrigin = true);
        sequencer = new Sequencer(origins, signer, outbox.relays());
        metrics.gauge("dao.log.entries", origins, Origins::size);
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

    private void tick() {
        try {
            // Scheduled work waits for the tables, and rests while the instance is not used.
            if (last != Sequencer.Step.IDLE || scheduler.isRunning()) {
                do {
                    last = primary.call(sequencer::step);
                } while (last == Sequencer.Step.BEHIND && !timer.isShutdown());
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
