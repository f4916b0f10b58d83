package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.time.Micros;
import com.rechain.dao.voting.overview.stream.StreamLimits.Admission;
import com.rechain.dao.voting.overview.stream.connection.OpenStreams;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts open streams, events and refusals, and measures how late events are. */
@ApplicationScoped
public class StreamMetrics {
    private final MeterRegistry registry;
    private final Clock clock;
    private final Counter events;
    private final Timer delay;
    private final Map<Admission, Counter> refusals = new EnumMap<>(Admission.class);

    StreamMetrics(MeterRegistry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
        events = registry.counter("dao.streams.events");
        delay = registry.timer("dao.streams.delay");
        // Register the counters at zero, or an alert on their increase would miss the first
        // refusal.
        for (Admission reason : List.of(Admission.INSTANCE_FULL, Admission.CALLER_FULL)) {
            String label = reason.name().toLowerCase(Locale.ROOT);
            refusals.put(reason, registry.counter("dao.streams.refused", "reason", label));
        }
    }

    void watch(OpenStreams streams) {
        registry.gauge("dao.streams.open", streams, OpenStreams::count);
    }

    void recordSent() {
        events.increment();
    }

    /** Records the delay from a commit, in microseconds, to its delivery to all viewers. */
    void recordDelay(long commit) {
        long micros = Micros.of(clock.instant()) - commit;
        delay.record(Math.max(0, micros), TimeUnit.MICROSECONDS);
    }

    void recordRefusal(Admission reason) {
        Counter counter = refusals.get(reason);
        if (counter != null) {
            counter.increment();
        }
    }
}
