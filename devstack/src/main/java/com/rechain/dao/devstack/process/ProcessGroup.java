package com.rechain.dao.devstack.process;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Watches processes that need each other, and reports the first one that ends. */
public final class ProcessGroup {
    private final CompletableFuture<ChildProcess> firstExit;

    public ProcessGroup(Collection<ChildProcess> processes) {
        firstExit =
                CompletableFuture.anyOf(
                                processes.stream()
                                        .map(ChildProcess::exit)
                                        .toArray(CompletableFuture[]::new))
                        .thenApply(ChildProcess.class::cast);
    }

    /** Waits until one of the processes has ended, and returns it. */
    public ChildProcess awaitExit() {
        return firstExit.join();
    }

    /**
     * Runs a step that needs the processes, and returns its result. Throws an exception with the
     * end of the log as soon as one of them ends, without waiting for the step.
     */
    public <T> T runWhileAlive(Supplier<T> step) {
        CompletableFuture<T> result =
                CompletableFuture.supplyAsync(step, work -> Thread.ofVirtual().start(work));
        try {
            CompletableFuture.anyOf(result, firstExit).join();
            if (result.isDone()) {
                return result.join();
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        throw firstExit.join().failure(ChildProcess.ENDED);
    }
}
