package com.rechain.dao.voting.casting.writer.queue;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Responds to each ballot whose deadline has passed, even if it is being written. All ballots have
 * the same timeout, so the oldest expires first. One thread sleeps until then, which avoids a timer
 * per ballot.
 */
final class BallotDeadlines {
    private final Queue<QueuedBallot> waiting = new ConcurrentLinkedQueue<>();
    private final Duration timeout;
    private final Thread thread;
    private volatile boolean stopping;

    BallotDeadlines(Duration timeout) {
        this.timeout = timeout;
        this.thread = Thread.ofPlatform().daemon().name("ballot-deadlines").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void stop() {
        stopping = true;
        LockSupport.unpark(thread);
    }

    /** Makes sure that {@code cast} gets a response at its deadline. */
    void watch(QueuedBallot cast) {
        dropAnsweredAndPeek();
        waiting.add(cast);
    }

    private void run() {
        while (!stopping) {
            QueuedBallot oldest = dropAnsweredAndPeek();
            if (oldest != null && oldest.isLate()) {
                oldest.expire();
            } else {
                // A ballot that arrives during this sleep cannot expire before the wake-up.
                LockSupport.parkNanos(
                        this, oldest == null ? timeout.toNanos() : oldest.nanosLeft());
            }
        }
    }

    /** Drops answered ballots from the head of the queue, and returns the new head. */
    private @Nullable QueuedBallot dropAnsweredAndPeek() {
        QueuedBallot oldest = waiting.peek();
        while (oldest != null && oldest.isAnswered()) {
            waiting.remove(oldest);
            oldest = waiting.peek();
        }
        return oldest;
    }
}
