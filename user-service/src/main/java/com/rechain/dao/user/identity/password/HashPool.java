package com.rechain.dao.user.identity.password;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Hashes passwords on a small dedicated thread pool with a short queue, so a flood of sign-ins is
 * rejected at once and cannot occupy all processors. It uses platform threads, because native code
 * would block the carrier of a virtual thread.
 */
@ApplicationScoped
public class HashPool {
    private final ThreadPoolExecutor threads;
    private final Timer hashTimer;

    HashPool(PasswordConfig config, MeterRegistry metrics) {
        int threadCount =
                config.permits()
                        .orElse(Math.max(1, Runtime.getRuntime().availableProcessors() - 1));
        threads =
                new ThreadPoolExecutor(
                        threadCount,
                        threadCount,
                        0,
                        TimeUnit.SECONDS,
                        queue(config.queue()),
                        Thread.ofPlatform().daemon().name("password-hash-", 0).factory());
        hashTimer =
                Timer.builder("dao.passwords.hash").publishPercentileHistogram().register(metrics);
        Gauge.builder("dao.passwords.hash.queued", threads, pool -> pool.getQueue().size())
                .register(metrics);
        Gauge.builder("dao.passwords.hash.running", threads, ThreadPoolExecutor::getActiveCount)
                .register(metrics);
    }

    /**
     * Runs {@code hashing} on the pool and waits for the result.
     *
     * @throws HashPoolFullException at once if the queue is full
     */
    public <T> T run(Supplier<T> hashing) {
        return await(submit(hashing));
    }

    /**
     * Lets callers check for overload before they do other work.
     *
     * @throws HashPoolFullException if the queue is full
     */
    public void requireCapacity() {
        boolean busy = threads.getActiveCount() >= threads.getMaximumPoolSize();
        if (busy && threads.getQueue().remainingCapacity() == 0) {
            throw new HashPoolFullException();
        }
    }

    private <T> Future<T> submit(Supplier<T> hashing) {
        try {
            return threads.submit(() -> hashTimer.record(hashing));
        } catch (RejectedExecutionException _) {
            throw new HashPoolFullException();
        }
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while hashing", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("hashing failed", e.getCause());
        }
    }

    private static BlockingQueue<Runnable> queue(int length) {
        return length == 0 ? new SynchronousQueue<>() : new ArrayBlockingQueue<>(length);
    }

    @PreDestroy
    void stop() {
        threads.shutdown();
    }
}
