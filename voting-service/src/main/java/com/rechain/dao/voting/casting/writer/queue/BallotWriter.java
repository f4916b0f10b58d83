package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.sql.ShardSlot;
import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.platform.telemetry.Tracing;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.sql.VoteTransaction;
import io.agroal.api.AgroalDataSource;
import io.opentelemetry.api.trace.SpanKind;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Queues ballots and completes each response after its batch has committed. Each instance has a few
 * queues, and all ballots of a proposal use the same one, so they keep their order. If the number
 * of queues is a multiple of the number of database shards, each queue writes to one shard.
 */
@ApplicationScoped
public class BallotWriter {
    private final BallotWriterConfig config;
    private final WriterMetrics metrics;
    private final Tracing tracing;
    private final List<BallotQueue> queues;
    private final BallotDeadlines deadlines;

    BallotWriter(
            AgroalDataSource primary,
            BallotWriterConfig config,
            WriterMetrics metrics,
            Tracing tracing,
            Clock clock,
            PrimaryTime time) {
        this.config = config;
        this.metrics = metrics;
        this.tracing = tracing;
        this.deadlines = new BallotDeadlines(config.deadline());
        int firstShard = ThreadLocalRandom.current().nextInt(config.counterShards());
        queues =
                IntStream.range(0, config.writers())
                        .mapToObj(number ->
                                new BallotQueue(
                                        number,
                                        new VoteTransaction(
                                                primary,
                                                clock,
                                                time,
                                                (firstShard + number) % config.counterShards()),
                                        metrics,
                                        config))
                        .toList();
    }

    void start(@Observes StartupEvent event) {
        queues.forEach(BallotQueue::start);
        deadlines.start();
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        for (BallotQueue queue : queues) {
            queue.stop(config.drain());
        }
        deadlines.stop();
    }

    /** Casts a ballot. The response comes at the deadline at the latest. Never blocks. */
    public CompletionStage<CastResponse> cast(SubmittedBallot cast) {
        TraceStep step = tracing.resume("commit ballot", SpanKind.INTERNAL, cast.traceparent());
        QueuedBallot queued = new QueuedBallot(cast.inTraceOf(step), config.deadline(), step);
        if (queue(cast).offer(queued)) {
            deadlines.watch(queued);
        } else {
            queued.complete(new CastOutcome.Overloaded());
        }
        return queued.response()
                .whenComplete((response, _) -> {
                    metrics.recordResponse(response.outcome());
                    step.end();
                });
    }

    private BallotQueue queue(SubmittedBallot cast) {
        return queues.get(ShardSlot.of(cast.box().proposalId()) % queues.size());
    }
}
