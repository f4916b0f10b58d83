package com.rechain.dao.devstack.launch;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs independent tasks at the same time. */
public final class Parallel {

    private static final int THREAD_COUNT = 4;

    private Parallel() {}

    /** Runs a task for each item, a few at a time, and returns the results in their order. */
    public static <T, R> List<R> map(List<T> items, Function<T, R> task) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREAD_COUNT)) {
            List<CompletableFuture<R>> started =
                    items.stream()
                            .map(item ->
                                    CompletableFuture.supplyAsync(() -> task.apply(item), threads))
                            .toList();
            return started.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs all tasks at once. Throws the first failure after all have ended. */
    public static void run(List<Runnable> tasks) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Stream<CompletableFuture<Void>> started =
                    tasks.stream().map(task -> CompletableFuture.runAsync(task, threads));
            CompletableFuture.allOf(started.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Like {@link #run(List)}, with one task for each item. */
    public static <T> void forEach(List<T> items, Consumer<T> task) {
        run(items.stream().<Runnable>map(item -> () -> task.accept(item)).toList());
    }

    public static void run(Runnable... tasks) {
        run(List.of(tasks));
    }

    /**
     * Runs startup steps in parallel and waits for all. The first failure is thrown, and interrupts
     * the other steps, because they may be waiting for the failed one.
     */
    public static void start(List<Runnable> steps) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Boolean> ended = new ExecutorCompletionService<>(threads);
            for (Runnable step : steps) {
                var _ = ended.submit(step, true);
            }
            try {
                for (int i = 0; i < steps.size(); i++) {
                    ended.take().get();
                }
            } catch (ExecutionException e) {
                threads.shutdownNow();
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : new CompletionException(e.getCause());
            } catch (InterruptedException e) {
                threads.shutdownNow();
                Thread.currentThread().interrupt();
                throw new LaunchException("Interrupted while waiting.", e);
            }
        }
    }

    public static void start(Runnable... steps) {
        start(List.of(steps));
    }
}
