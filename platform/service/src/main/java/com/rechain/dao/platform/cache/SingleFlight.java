package com.rechain.dao.platform.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Combines simultaneous fetches of the same key into one. A caller joins a running fetch only if
 * its result will be fresh enough. Otherwise it starts its own, which later callers join.
 */
final class SingleFlight<K, V> {
    private final ConcurrentHashMap<K, RunningFetch<V>> running = new ConcurrentHashMap<>();

    private record RunningFetch<V>(long required, CompletableFuture<V> result) {}

    /**
     * Returns the result of {@code loader}, or of the running fetch that this caller joined. If it
     * throws, all callers that wait for it get the same exception.
     *
     * @param required the result must include all commits up to this time, in microseconds
     */
    V fetch(K key, long required, Supplier<V> loader) {
        RunningFetch<V> mine = new RunningFetch<>(required, new CompletableFuture<>());
        RunningFetch<V> joined =
                running.compute(
                        key,
                        (_, other) -> other != null && other.required() >= required ? other : mine);
        if (joined != mine) {
            return await(joined.result());
        }
        try {
            V fetched = loader.get();
            mine.result().complete(fetched);
            return fetched;
        } catch (RuntimeException | Error e) {
            mine.result().completeExceptionally(e);
            throw e;
        } finally {
            running.remove(key, mine);
        }
    }

    private static <V> V await(CompletableFuture<V> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
