package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.casting.writer.queue.BallotWriterConfig;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.meeting.floor.OutcomeReporter;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Counts a vote that the chair has closed, as soon as the deadline of its last ballot has passed.
 * If this instance stops, the scheduler counts it a little later.
 */
@ApplicationScoped
class CountTimer {
    private static final Logger LOG = Logger.getLogger(CountTimer.class);

    /** Allows for clock skew between instances. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("count-timer").factory());
    private final VoteCloser closer;
    private final BallotBoxes boxes;
    private final MeetingFloors floors;
    private final OutcomeReporter outcomes;
    private final BallotWriterConfig ballots;
    private final Clock clock;

    CountTimer(
            VoteCloser closer,
            BallotBoxes boxes,
            MeetingFloors floors,
            OutcomeReporter outcomes,
            BallotWriterConfig ballots,
            Clock clock) {
        this.closer = closer;
        this.boxes = boxes;
        this.floors = floors;
        this.outcomes = outcomes;
        this.ballots = ballots;
        this.clock = clock;
    }

    @PreDestroy
    void stop() {
        timer.shutdownNow();
    }

    void countAfter(Box box, Instant end) {
        Duration wait =
                Duration.between(clock.instant(), end).plus(ballots.deadline()).plus(MARGIN);
        timer.schedule(
                () -> Thread.startVirtualThread(() -> count(box, end)),
                wait.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Counts the vote, unless its end has moved again: that move has its own timer. */
    void count(Box box, Instant end) {
        try {
            if (boxes.status(box.proposalId())
                    .filter(status -> status.endsAt().equals(end))
                    .isPresent()) {
                closer.closeNow(box.proposalId());
                Optional.ofNullable(box.meeting())
                        .flatMap(part -> floors.read(part.meetingId()))
                        .ifPresent(outcomes::report);
            }
        } catch (RuntimeException e) {
            RetryLog.failedTo("count the vote on proposal " + box.proposalId(), LOG, e);
        }
    }
}
