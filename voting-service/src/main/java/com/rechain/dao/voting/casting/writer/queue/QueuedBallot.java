package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A ballot in the queue and its pending response. Either the writer claims it or its deadline does,
 * never both.
 */
final class QueuedBallot {
    private final SubmittedBallot cast;
    private final TraceStep step;
    private final long queuedAt;
    private final long deadlineNanos;
    private final CompletableFuture<CastResponse> response = new CompletableFuture<>();
    private final AtomicBoolean taken = new AtomicBoolean();

    QueuedBallot(SubmittedBallot cast, Duration timeout, TraceStep step) {
        this.cast = cast;
        this.step = step;
        queuedAt = System.nanoTime();
        deadlineNanos = queuedAt + timeout.toNanos();
    }

    SubmittedBallot cast() {
        return cast;
    }

    /** The trace step from the queue to the commit. */
    TraceStep step() {
        return step;
    }

    long waitedNanos() {
        return System.nanoTime() - queuedAt;
    }

    boolean isLate() {
        return nanosLeft() <= 0;
    }

    long nanosLeft() {
        return deadlineNanos - System.nanoTime();
    }

    /**
     * Claims the ballot, to write it or to give it up; returns false if the other side claimed it
     * first.
     */
    boolean claim() {
        return taken.compareAndSet(false, true);
    }

    void complete(CastResponse result) {
        response.complete(result);
    }

    void complete(CastOutcome outcome) {
        complete(CastResponse.of(outcome));
    }

    /** Completed by the writer, or at the deadline. */
    CompletableFuture<CastResponse> response() {
        return response;
    }

    boolean isAnswered() {
        return response.isDone();
    }

    /**
     * Sends the response at the deadline. If no writer has claimed the ballot, it will not be
     * written. If one has, the outcome is not known yet.
     */
    void expire() {
        complete(claim() ? new CastOutcome.Overloaded() : new CastOutcome.Unresolved());
    }
}
