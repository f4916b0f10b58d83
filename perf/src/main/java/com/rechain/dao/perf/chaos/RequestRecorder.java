package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Await;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Counts the requests of one vote and their errors, and collects wrong answers. An error is a
 * status from 500, or no response.
 */
final class RequestRecorder {
    private static final Duration CALM = Duration.ofSeconds(3);
    private static final int CALM_BALLOTS = 4;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Queue<String> problems = new ConcurrentLinkedQueue<>();
    private final AtomicInteger operations = new AtomicInteger();
    private final AtomicInteger errors = new AtomicInteger();
    private final AtomicInteger ballotsSinceError = new AtomicInteger();
    private volatile Instant lastError = Instant.MIN;

    /** Sends a request; empty if there was no response. */
    Optional<Reply> send(Supplier<Reply> request) {
        operations.incrementAndGet();
        Optional<Reply> reply;
        try {
            reply = Optional.of(request.get());
        } catch (UncheckedIOException _) {
            reply = Optional.empty();
        }
        if (isError(reply)) {
            errors.incrementAndGet();
            ballotsSinceError.set(0);
            lastError = Instant.now();
        }
        return reply;
    }

    /**
     * Sends a request that must succeed, and repeats it after errors until the deadline. If it does
     * not succeed, adds a problem and returns empty.
     */
    Optional<Reply> require(String name, Instant deadline, Supplier<Reply> request) {
        Optional<Reply> reply = send(request);
        while (isError(reply) && Instant.now().isBefore(deadline)) {
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
            reply = send(request);
        }
        if (reply.filter(Reply::succeeded).isEmpty()) {
            addProblem(name + " failed: " + reply.map(Reply::body).orElse("no response"));
        }
        return reply.filter(Reply::succeeded);
    }

    private static boolean isError(Optional<Reply> reply) {
        return reply.filter(answer -> answer.status() < 500).isEmpty();
    }

    void countAcknowledgedBallot() {
        ballotsSinceError.incrementAndGet();
    }

    /**
     * Waits until ballots are stored without errors. Returns how long errors went on; empty if they
     * never ended.
     */
    Optional<Duration> awaitCalm(Instant latest) {
        Instant begin = Instant.now();
        ballotsSinceError.set(0);
        Supplier<Instant> calmSince = () -> lastError.isAfter(begin) ? lastError : begin;
        return Await.until(
                        Duration.between(begin, latest),
                        () ->
                                ballotsSinceError.get() >= CALM_BALLOTS
                                        && calmSince.get().plus(CALM).isBefore(Instant.now()))
                ? Optional.of(Duration.between(begin, calmSince.get()))
                : Optional.empty();
    }

    void countErrorsFromNow() {
        errors.set(0);
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    int operations() {
        return operations.get();
    }

    int errors() {
        return errors.get();
    }
}
