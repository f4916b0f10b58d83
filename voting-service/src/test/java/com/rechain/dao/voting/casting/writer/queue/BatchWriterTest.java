package com.rechain.dao.voting.casting.writer.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.ballot.CastOutcome.Accepted;
import com.rechain.dao.voting.box.ballot.CastOutcome.Failed;
import com.rechain.dao.voting.box.ballot.CastOutcome.Overloaded;
import com.rechain.dao.voting.box.ballot.CastOutcome.Unavailable;
import com.rechain.dao.voting.box.ballot.CastOutcome.Unresolved;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import com.rechain.dao.voting.casting.writer.sql.BatchStore;
import com.rechain.dao.voting.casting.writer.sql.CommitUnknownException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.math.BigInteger;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what happens to each ballot of a batch after a failed or lost transaction. */
class BatchWriterTest {

    private final Box box = Ballots.box();
    private final MemoryStore store = new MemoryStore();
    private final BatchWriter writer =
            new BatchWriter(store, new WriterMetrics(new SimpleMeterRegistry()));

    @Test
    void oneBadBallotFailsAloneWhereverItStands() throws InterruptedException {
        for (int bad = 0; bad < 7; bad++) {
            List<QueuedBallot> batch = batch(7, Duration.ofMinutes(1));
            store.unwritable.add(batch.get(bad).cast().voterId());

            boolean there = writer.write(batch);

            assertThat(there).isTrue();
            for (int i = 0; i < 7; i++) {
                assertThat(Responses.of(batch.get(i)).outcome())
                        .isInstanceOf(i == bad ? Failed.class : Accepted.class);
            }
        }
    }

    @Test
    void aDuplicateBallotIsFoundWithoutRetryingEveryPart() throws InterruptedException {
        List<QueuedBallot> batch = batch(8, Duration.ofMinutes(1));
        store.unwritable.add(batch.get(5).cast().voterId());
        store.refusal = new SQLException("duplicate entry", "23000", 1062);

        writer.write(batch);

        assertThat(Responses.of(batch.get(5)).outcome()).isInstanceOf(Failed.class);
        assertThat(store.written).hasSize(7);
        // Three attempts for the whole batch, two for the parts of four and of two, one for the
        // neighbour, three for the ballot alone.
        assertThat(store.attempts).isEqualTo(3 + 2 + 2 + 1 + 3);
    }

    @Test
    void halvesKeepTheBallotsOrder() {
        List<QueuedBallot> batch = batch(9, Duration.ofMinutes(1));
        store.unwritable.add(batch.get(4).cast().voterId());

        writer.write(batch);

        List<UUID> expected =
                new ArrayList<>(batch.stream().map(cast -> cast.cast().voterId()).toList());
        expected.remove(4);
        assertThat(store.written).containsExactlyElementsOf(expected);
    }

    @Test
    void aDeadlockIsTriedAgain() throws InterruptedException {
        store.failures.add(deadlock());
        store.failures.add(deadlock());
        List<QueuedBallot> batch = batch(3, Duration.ofMinutes(1));

        writer.write(batch);

        assertThat(Responses.of(batch.getFirst()).outcome()).isInstanceOf(Accepted.class);
        assertThat(store.written).hasSize(3);
    }

    @Test
    void aBallotThatAlwaysConflictsIsRefusedAsOverloaded() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            store.failures.add(deadlock());
        }
        List<QueuedBallot> batch = batch(1, Duration.ofMinutes(1));

        writer.write(batch);

        assertThat(Responses.of(batch.getFirst()).outcome()).isInstanceOf(Overloaded.class);
    }

    @Test
    void withoutThePrimaryNothingIsRetried() throws InterruptedException {
        store.failures.add(new SQLTransientConnectionException("no connection"));
        List<QueuedBallot> batch = batch(3, Duration.ofMinutes(1));

        boolean there = writer.write(batch);

        assertThat(there).isFalse();
        assertThat(batch)
                .allSatisfy(cast ->
                        assertThat(Responses.of(cast).outcome()).isInstanceOf(Unavailable.class));
        assertThat(store.attempts).isEqualTo(1);
    }

    @Test
    void aLostCommitThatWentThroughIsAcknowledged() throws InterruptedException {
        store.loseCommit = true;
        store.commitWentThrough = true;
        List<QueuedBallot> batch = batch(3, Duration.ofMinutes(1));

        writer.write(batch);

        assertThat(batch)
                .allSatisfy(cast ->
                        assertThat(Responses.of(cast).outcome()).isInstanceOf(Accepted.class));
        assertThat(store.attempts).isEqualTo(1);
    }

    @Test
    void aLostCommitThatDidNotGoThroughIsWrittenAgain() throws InterruptedException {
        store.loseCommit = true;
        List<QueuedBallot> batch = batch(3, Duration.ofMinutes(1));

        writer.write(batch);

        assertThat(batch)
                .allSatisfy(cast ->
                        assertThat(Responses.of(cast).outcome()).isInstanceOf(Accepted.class));
        assertThat(store.attempts).isEqualTo(2);
        assertThat(store.written).hasSize(3);
    }

    @Test
    void aLostCommitThatCannotBeLookedUpStaysUnresolved() throws InterruptedException {
        store.loseCommit = true;
        store.lookFails = true;
        List<QueuedBallot> batch = batch(1, Duration.ofMillis(60));
        QueuedBallot cast = batch.getFirst();
        assertThat(cast.claim()).isTrue();

        boolean there = writer.write(batch);

        assertThat(there).isFalse();
        assertThat(Responses.of(cast).outcome()).isInstanceOf(Unresolved.class);
    }

    @Test
    void aBallotIsEitherWrittenOrDroppedNeverBoth() throws InterruptedException {
        QueuedBallot late =
                new QueuedBallot(
                        Ballots.cast(box, UUID.randomUUID(), 1), Duration.ZERO, TraceStep.NONE);
        QueuedBallot taken =
                new QueuedBallot(
                        Ballots.cast(box, UUID.randomUUID(), 1), Duration.ZERO, TraceStep.NONE);
        assertThat(taken.claim()).isTrue();

        late.expire();
        taken.expire();

        assertThat(Responses.of(late).outcome()).isInstanceOf(Overloaded.class);
        assertThat(late.claim()).isFalse();
        assertThat(Responses.of(taken).outcome()).isInstanceOf(Unresolved.class);
    }

    private static SQLException deadlock() {
        return new SQLException("deadlock", "40001", 1213);
    }

    private List<QueuedBallot> batch(int size, Duration patience) {
        return IntStream.range(0, size)
                .mapToObj(_ ->
                        new QueuedBallot(
                                Ballots.cast(box, UUID.randomUUID(), 1), patience, TraceStep.NONE))
                .toList();
    }

    /** A store in memory whose errors are set by the test. */
    private final class MemoryStore implements BatchStore {
        final List<SQLException> failures = new ArrayList<>();
        final Set<UUID> unwritable = new HashSet<>();
        final List<UUID> written = new ArrayList<>();
        SQLException refusal = new SQLException("data too long", "22001", 1406);
        boolean loseCommit;
        boolean commitWentThrough;
        boolean lookFails;
        int attempts;

        @Override
        public CommittedBatch write(List<SubmittedBallot> batch) throws SQLException {
            attempts++;
            if (!failures.isEmpty()) {
                throw failures.removeFirst();
            }
            if (batch.stream().map(SubmittedBallot::voterId).anyMatch(unwritable::contains)) {
                throw refusal;
            }
            BatchPlan plan = plan(batch);
            if (loseCommit) {
                loseCommit = false;
                throw new CommitUnknownException(plan, new SQLException("lost", "08S01"));
            }
            batch.forEach(cast -> written.add(cast.voterId()));
            return new CommittedBatch(plan.outcomes(), 1);
        }

        @Override
        public Optional<CommittedBatch> findWritten(BatchPlan plan) throws SQLException {
            if (lookFails) {
                throw new SQLTransientConnectionException("no connection");
            }
            return commitWentThrough
                    ? Optional.of(new CommittedBatch(plan.outcomes(), 1))
                    : Optional.empty();
        }

        private BatchPlan plan(List<SubmittedBallot> batch) {
            Map<BallotKey, BigInteger> weights = new HashMap<>();
            batch.forEach(cast -> weights.put(cast.key(), BigInteger.ONE));
            return BatchPlan.of(
                    batch,
                    new BatchFacts(
                            Map.of(box.proposalId(), Ballots.open(box)),
                            weights,
                            Map.of(),
                            Map.of(),
                            Map.of()));
        }
    }
}
