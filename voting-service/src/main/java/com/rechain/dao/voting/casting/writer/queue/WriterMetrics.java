package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.voting.box.ballot.CastOutcome;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Measures the ballot writer: queue lengths and waiting times, batch sizes, transaction times,
 * outcomes.
 */
@ApplicationScoped
public class WriterMetrics {
    private final MeterRegistry registry;
    private final DistributionSummary batchSize;
    private final Timer queueWait;
    private final Timer commit;

    WriterMetrics(MeterRegistry registry) {
        this.registry = registry;
        batchSize =
                DistributionSummary.builder("dao.ballots.batch.size")
                        .publishPercentiles(0.5, 0.99)
                        .register(registry);
        queueWait =
                Timer.builder("dao.ballots.queue.wait")
                        .publishPercentiles(0.5, 0.99)
                        .register(registry);
        commit =
                Timer.builder("dao.ballots.transaction")
                        .publishPercentiles(0.5, 0.99)
                        .register(registry);
    }

    void watch(Queue<?> queue, int writer) {
        registry.gauge(
                "dao.ballots.queue.depth",
                Tags.of("writer", Integer.toString(writer)),
                queue,
                Queue::size);
    }

    public void recordResponse(CastOutcome outcome) {
        registry.counter("dao.ballots", "outcome", outcome.label()).increment();
    }

    void recordBatchSize(int size) {
        batchSize.record(size);
    }

    void recordQueueWait(long nanos) {
        queueWait.record(nanos, TimeUnit.NANOSECONDS);
    }

    void recordCommit(long nanos) {
        commit.record(nanos, TimeUnit.NANOSECONDS);
    }
}
