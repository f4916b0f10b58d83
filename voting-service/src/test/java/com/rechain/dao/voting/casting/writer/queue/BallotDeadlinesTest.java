package com.rechain.dao.voting.casting.writer.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.ballot.CastOutcome.NotEligible;
import com.rechain.dao.voting.box.ballot.CastOutcome.Overloaded;
import com.rechain.dao.voting.box.ballot.CastOutcome.Unresolved;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BallotDeadlinesTest {
    private static final Duration PATIENCE = Duration.ofMillis(50);

    private final Box box = Ballots.box();
    private final BallotDeadlines deadlines = new BallotDeadlines(PATIENCE);

    @BeforeEach
    void start() {
        deadlines.start();
    }

    @AfterEach
    void stop() {
        deadlines.stop();
    }

    @Test
    void aBallotThatNoWriterTakesIsDroppedAtItsDeadline() {
        QueuedBallot waiting = watched();

        assertThat(Responses.of(waiting).outcome()).isInstanceOf(Overloaded.class);
        assertThat(waiting.isLate()).isTrue();
        assertThat(waiting.claim()).isFalse();
    }

    @Test
    void aBallotThatIsBeingWrittenAtItsDeadlineIsUnresolved() {
        QueuedBallot taken = queued();
        assertThat(taken.claim()).isTrue();

        deadlines.watch(taken);

        assertThat(Responses.of(taken).outcome()).isInstanceOf(Unresolved.class);
    }

    @Test
    void aResponseInTimeIsNotReplacedAtTheDeadline() {
        QueuedBallot inTime = queued();
        inTime.complete(new NotEligible());
        deadlines.watch(inTime);
        QueuedBallot next = watched();

        assertThat(Responses.of(next).outcome()).isInstanceOf(Overloaded.class);
        assertThat(Responses.of(inTime).outcome()).isInstanceOf(NotEligible.class);
    }

    private QueuedBallot watched() {
        QueuedBallot cast = queued();
        deadlines.watch(cast);
        return cast;
    }

    private QueuedBallot queued() {
        return new QueuedBallot(Ballots.cast(box, UUID.randomUUID(), 1), PATIENCE, TraceStep.NONE);
    }
}
