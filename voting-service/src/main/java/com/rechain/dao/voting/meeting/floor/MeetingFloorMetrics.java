package com.rechain.dao.voting.meeting.floor;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of meetings. All series are registered at startup. */
@Startup
@ApplicationScoped
public class MeetingFloorMetrics {
    private final AtomicInteger watched = new AtomicInteger();
    private final Counter entries;
    private final Timer openings;
    private final Counter endMoves;

    MeetingFloorMetrics(MeterRegistry registry) {
        registry.gauge("dao.meetings.watched", watched);
        entries = registry.counter("dao.meetings.journal.entries");
        openings = registry.timer("dao.meetings.opening");
        endMoves = registry.counter("dao.chair.end.moves");
    }

    public void watched(int change) {
        watched.addAndGet(change);
    }

    public void recordEntries(int count) {
        entries.increment(count);
    }

    /** Records the opening of a vote that began at this {@link System#nanoTime}. */
    public void recordOpening(long startedAtNanos) {
        openings.record(System.nanoTime() - startedAtNanos, TimeUnit.NANOSECONDS);
    }

    public void recordEndMove() {
        endMoves.increment();
    }
}
