package com.rechain.dao.voting.casting.signed;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.Optional;
import jakarta.annotation.PreDestroy;
import java.util.function.Supplier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.RejectedExecutionException;

/**
 * The threads that recover keys; they start with the first signed ballot. The checkers of secret
 * ballots do not fit: they pause for every open ballot, and their backlog can take minutes.
 */
@ApplicationScoped
class RecoveryPool {
    static final int THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    /** A full backlog takes a fraction of the time that a token vote waits before its count. */
    static final int BACKLOG = 500 * THREADS;

    private final BlockingQueue<Runnable> waiting = new ArrayBlockingQueue<>(BACKLOG);
    private final ExecutorService threads =
            new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    0,
                    TimeUnit.SECONDS,
                    waiting,
                    Thread.ofPlatform().daemon().name("key-recovery-", 1).factory());

    /** Empty if the backlog is full. Never blocks. */
    <T> Optional<CompletableFuture<T>> offer(Supplier<T> recovery) {
        try {
            return Optional.of(CompletableFuture.supplyAsync(recovery, threads));
        } catch (RejectedExecutionException _) {
            return Optional.empty();
        }
    }

    int waiting() {
        return waiting.size();
    }

    @PreDestroy
    void stop() {
        threads.shutdown();
    }
}
