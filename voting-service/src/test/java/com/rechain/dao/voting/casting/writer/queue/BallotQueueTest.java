package com.rechain.dao.voting.casting.writer.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.test.fake.TestSettings;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastOutcome.NotEligible;
import com.rechain.dao.voting.box.ballot.CastOutcome.Overloaded;
import com.rechain.dao.voting.box.ballot.CastOutcome.Unavailable;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import com.rechain.dao.voting.casting.writer.sql.BatchStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A queue forms batches in order, and refuses ballots that it cannot write in time. */
class BallotQueueTest {
    private final Box box = Ballots.box();
    private final GatedStore store = new GatedStore();
    private final BallotQueue queue =
            new BallotQueue(0, store, new WriterMetrics(new SimpleMeterRegistry()), config(5, 3));

    @Test
    void ballotsQueuedDuringAWriteFormTheNextBatchesInOrder() throws InterruptedException {
        queue.start();
        QueuedBallot first = offer(Duration.ofMinutes(1));
        store.entered.await();
        List<QueuedBallot> waiting =
                IntStream.range(0, 5).mapToObj(_ -> offer(Duration.ofMinutes(1))).toList();

        store.gate.countDown();
        Responses.of(first);
        Responses.of(waiting.getLast());

        assertThat(store.batches).extracting(List::size).containsExactly(1, 3, 2);
        assertThat(store.batches.get(1).getFirst()).isEqualTo(waiting.getFirst().cast().voterId());
        queue.stop(Duration.ofSeconds(5));
    }

    @Test
    void aFullQueueRefusesBallots() {
        IntStream.range(0, 5).forEach(_ -> offer(Duration.ofMinutes(1)));

        assertThat(queue.offer(queued(Duration.ofMinutes(1)))).isFalse();
    }

    @Test
    void aBallotWhoseDeadlinePassedInTheQueueIsNeverWritten() throws InterruptedException {
        QueuedBallot late = offer(Duration.ZERO);
        QueuedBallot inTime = offer(Duration.ofMinutes(1));
        store.gate.countDown();

        queue.start();
        Responses.of(inTime);

        assertThat(Responses.of(late).outcome()).isInstanceOf(Overloaded.class);
        assertThat(store.batches).containsExactly(List.of(inTime.cast().voterId()));
        queue.stop(Duration.ofSeconds(5));
    }

    @Test
    void stoppingWritesWhatIsQueued() throws InterruptedException {
        List<QueuedBallot> queued =
                IntStream.range(0, 5).mapToObj(_ -> offer(Duration.ofMinutes(1))).toList();
        store.gate.countDown();

        queue.start();
        queue.stop(Duration.ofSeconds(10));

        assertThat(queued)
                .allSatisfy(cast ->
                        assertThat(Responses.of(cast).outcome()).isInstanceOf(NotEligible.class));
        assertThat(queue.offer(queued(Duration.ofMinutes(1)))).isFalse();
    }

    @Test
    void withoutThePrimaryAllQueuedBallotsAreRefusedAtOnce() throws InterruptedException {
        store.unavailable = true;
        List<QueuedBallot> queued =
                IntStream.range(0, 5).mapToObj(_ -> offer(Duration.ofMinutes(1))).toList();
        store.gate.countDown();

        queue.start();

        for (QueuedBallot cast : queued) {
            assertThat(Responses.of(cast).outcome()).isInstanceOf(Unavailable.class);
        }
        assertThat(store.batches).hasSize(1);
        queue.stop(Duration.ofSeconds(5));
    }

    private QueuedBallot offer(Duration patience) {
        QueuedBallot cast = queued(patience);
        assertThat(queue.offer(cast)).isTrue();
        return cast;
    }

    private QueuedBallot queued(Duration patience) {
        return new QueuedBallot(Ballots.cast(box, UUID.randomUUID(), 1), patience, TraceStep.NONE);
    }

    private static BallotWriterConfig config(int queue, int batch) {
        return TestSettings.of(
                BallotWriterConfig.class,
                Map.of(
                        "dao.ballots.queue",
                        Integer.toString(queue),
                        "dao.ballots.batch",
                        Integer.toString(batch)));
    }

    /** Records batches, and writes the first one only when the gate opens. */
    private static final class GatedStore implements BatchStore {
        final CountDownLatch entered = new CountDownLatch(1);
        final CountDownLatch gate = new CountDownLatch(1);
        final List<List<UUID>> batches = Collections.synchronizedList(new ArrayList<>());
        volatile boolean unavailable;

        @Override
        public CommittedBatch write(List<SubmittedBallot> batch) throws SQLException {
            batches.add(batch.stream().map(SubmittedBallot::voterId).toList());
            entered.countDown();
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new SQLException(e);
            }
            if (unavailable) {
                throw new SQLTransientConnectionException("no connection");
            }
            List<CastOutcome> outcomes =
                    batch.stream().<CastOutcome>map(_ -> new NotEligible()).toList();
            return new CommittedBatch(outcomes, 1);
        }

        @Override
        public Optional<CommittedBatch> findWritten(BatchPlan plan) {
            return Optional.empty();
        }
    }
}
