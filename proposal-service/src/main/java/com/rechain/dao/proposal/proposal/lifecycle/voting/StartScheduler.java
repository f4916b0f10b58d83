package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Checks every second, in every instance, for votes that have opened, and has them announced. */
@ApplicationScoped
public class StartScheduler {

    private final StartAnnouncer announcer;
    private final Clock clock;
    private final BooleanSupplier isDue;
    private volatile Duration lag = Duration.ZERO;
    private volatile boolean stopping;

    StartScheduler(StartAnnouncer announcer, Clock clock, MeterRegistry metrics, DueWork work) {
        isDue = work.watch("starts", ProposalRepository::anyDueStart);
        this.announcer = announcer;
        this.clock = clock;
        metrics.gauge(
                "dao.proposals.scheduler.lag.seconds",
                this,
                scheduler -> scheduler.lag.toNanos() / 1e9);
    }

    void stop(@Observes ShutdownEvent event) {
        stopping = true;
    }

    @Scheduled(
            identity = "announce opened votes",
            every = "${dao.proposal.scheduler.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (stopping || !isDue.getAsBoolean()) {
            lag = Duration.ZERO;
            return;
        }
        announceAll();
    }

    private void announceAll() {
        Duration worst = Duration.ZERO;
        List<Instant> opened = announcer.announceDue();
        while (!opened.isEmpty()) {
            for (Instant opensAt : opened) {
                Duration late = Duration.between(opensAt, clock.instant());
                worst = late.compareTo(worst) > 0 ? late : worst;
            }
            opened = announcer.announceDue();
        }
        lag = worst;
    }
}
