package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Polls in every instance for votes that have opened, and sends their "started" events. */
@ApplicationScoped
public class StartScheduler {

    private final DueWork work;
    private final StartAnnouncer announcer;
    private final Clock clock;
    private final BooleanSupplier isDue;
    private volatile Duration lag = Duration.ZERO;

    StartScheduler(StartAnnouncer announcer, Clock clock, MeterRegistry metrics, DueWork work) {
        this.work = work;
        isDue = work.watch("starts", ProposalRepository::anyDueStart);
        this.announcer = announcer;
        this.clock = clock;
        metrics.gauge(
                "dao.proposals.scheduler.lag.seconds",
                this,
                scheduler -> scheduler.lag.toNanos() / 1e9);
    }

    @Scheduled(
            identity = "announce opened votes",
            every = "${dao.proposal.scheduler.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        List<Duration> delays = new ArrayList<>(List.of(Duration.ZERO));
        if (isDue.getAsBoolean()) {
            work.drain(() -> announceSome(delays));
        }
        lag = Collections.max(delays);
    }

    private boolean announceSome(List<Duration> delays) {
        List<Instant> opened = announcer.announceDue();
        opened.forEach(opensAt -> delays.add(Duration.between(opensAt, clock.instant())));
        return !opened.isEmpty();
    }
}
