package com.rechain.dao.voting.casting.writer.queue;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Sends the response to each ballot whose deadline has passed, even if it is being written. All
 * ballots have the same time limit, so the oldest is the first to be late. One thread sleeps until
 * then, and a ballot with a response in time needs no timer.
 */
final class BallotDeadlines {
    private final Queue<QueuedBallot> waiting = new ConcurrentLinkedQueue<>();
    private final Duration limit;
    private final Thread thread;
    private volatile boolean stopping;

    /**
     * @param limit how long each ballot may wait for its response
     */
    BallotDeadlines(Duration limit) {
        this.limit = limit;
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
        oldestUnanswered();
        waiting.add(cast);
    }

    private void run() {
        while (!stopping) {
            QueuedBallot oldest = oldestUnanswered();
            if (oldest != null && oldest.isLate()) {
                oldest.expire();
            } else {
                // A ballot that comes in while this thread sleeps is late after the wake-up at the
                // earliest.
                LockSupport.parkNanos(this, oldest == null ? limit.toNanos() : oldest.nanosLeft());
            }
        }
    }

    /** Also removes the ballots before it, which have their responses, to free their memory. */
    private @Nullable QueuedBallot oldestUnanswered() {
        QueuedBallot oldest = waiting.peek();
        while (oldest != null && oldest.isAnswered()) {
            waiting.remove(oldest);
            oldest = waiting.peek();
        }
        return oldest;
    }
}
