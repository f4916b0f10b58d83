package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.voting.secret.election.SecretBallotConfig;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The thread pool that checks the proofs of encrypted ballots. It has few threads, a short backlog
 * and one slot per voter, so a flood of ballots or invalid proofs leaves the other processors to
 * non-secret votes.
 */
@ApplicationScoped
class ProofPool {
    /** The backlog in a vote's last minute, in encrypted answers. It takes about 50 MB. */
    private static final int LAST_MINUTE_BACKLOG = 60_000;

    private final ExecutorService threads;
    private final AtomicInteger queuedAnswers = new AtomicInteger();
    private final int backlog;
    private final Counter paused;
    private final ProofCheckThrottle pace = new ProofCheckThrottle(Ticker.systemTicker());
    private final Set<UUID> voters = ConcurrentHashMap.newKeySet();

    ProofPool(SecretBallotConfig config, MeterRegistry metrics) {
        paused = metrics.counter("dao.secret.checkers.paused.seconds");
        int checkers =
                Math.max(
                        1,
                        config.checkers().orElse(Runtime.getRuntime().availableProcessors() / 2));
        threads =
                Executors.newFixedThreadPool(
                        checkers, Thread.ofPlatform().daemon().name("proof-checker-", 1).factory());
        backlog = checkers * config.backlog();
        Gauge.builder("dao.secret.ballots.checking", voters, Set::size).register(metrics);
    }

    /**
     * Reserves a slot; returns false if none is free. Release it with {@link #release}. Never
     * blocks.
     *
     * @param answers the number of encrypted answers in the ballot, which measures its cost
     * @param isLastChance whether the vote ends too soon to send the ballot again
     */
    boolean tryReserve(UUID voterId, int answers, boolean isLastChance) {
        if (!voters.add(voterId)) {
            return false;
        }
        boolean hasRoom =
                queuedAnswers.addAndGet(answers)
                        <= (isLastChance ? Math.max(backlog, LAST_MINUTE_BACKLOG) : backlog);
        if (!hasRoom) {
            release(voterId, answers);
        }
        return hasRoom;
    }

    void release(UUID voterId, int answers) {
        queuedAnswers.addAndGet(-answers);
        voters.remove(voterId);
    }

    void noteOpenBallot() {
        pace.noteOpenBallot();
    }

    /** Runs a check on the pool and waits for its result, but not for the pause after it. */
    <T> T run(Duration untilEnd, Supplier<T> check) {
        pace.noteSecretBallot(untilEnd);
        return CompletableFuture.supplyAsync(
                        check, task -> threads.execute(() -> runAndPause(task)))
                .join();
    }

    private void runAndPause(Runnable task) {
        long began = System.nanoTime();
        task.run();
        long pause = pace.pauseNanosAfter(System.nanoTime() - began);
        paused.increment(pause / 1e9);
        LockSupport.parkNanos(pause);
    }

    @PreDestroy
    void stop() {
        threads.shutdown();
    }
}
