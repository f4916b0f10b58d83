package com.rechain.dao.voting.token.ballot;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The threads that recover keys; they start with the first signed ballot. The checkers of secret
 * ballots do not fit: they pause for every open ballot, and their backlog can take minutes.
 */
@ApplicationScoped
class RecoveryPool {
    /** On busy processors, fewer threads would get too small a share of their time. */
    static final int THREADS = Runtime.getRuntime().availableProcessors();

    /** A full backlog takes a fraction of the time that a token vote waits before its count. */
    static final int BACKLOG = 250 * THREADS;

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
