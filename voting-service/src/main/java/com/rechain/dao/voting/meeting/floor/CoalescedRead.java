package com.rechain.dao.voting.meeting.floor;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces reads: one runs at a time, and all callers that waited share the next one. So each
 * caller sees every change from before its call.
 */
final class CoalescedRead<T> {
    private final Supplier<T> read;
    private volatile long readsStarted;
    private @Nullable Supplier<T> lastResult;

    CoalescedRead(Supplier<T> read) {
        this.read = read;
    }

    T get() {
        return after(readsStarted).get();
    }

    private synchronized Supplier<T> after(long number) {
        if (lastResult == null || readsStarted == number) {
            readsStarted++;
            // An Error must not leave an old value for the waiting callers.
            lastResult = null;
            lastResult = attempt();
        }
        return lastResult;
    }

    /** A failure is shared too, or each caller would wait for a timeout in turn. */
    private Supplier<T> attempt() {
        try {
            T value = read.get();
            return () -> value;
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }
}
