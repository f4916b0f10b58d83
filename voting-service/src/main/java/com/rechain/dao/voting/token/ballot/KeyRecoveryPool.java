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
 * The thread pool that recovers public keys from signatures; threads start on first use. It is
 * separate from the secret ballots' checkers, which pause for non-secret ballots and whose backlog
 * can take minutes.
 */
@ApplicationScoped
class KeyRecoveryPool {
    /** One per processor: under load, fewer threads would get too little CPU time. */
    static final int THREADS = Runtime.getRuntime().availableProcessors();

    /** A full backlog drains well within the grace period before a token vote is counted. */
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

    /** Queues a task; returns empty if the backlog is full. Never blocks. */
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
