package com.rechain.dao.voting.meeting.floor;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces reads: one runs at a time, and all callers that waited share the next one. So each
 * caller sees every change from before its call.
 */
final class SharedRead<T> {
    private final Supplier<T> read;
    private volatile long begun;
    private @Nullable Supplier<T> last;

    SharedRead(Supplier<T> read) {
        this.read = read;
    }

    T get() {
        return after(begun).get();
    }

    private synchronized Supplier<T> after(long number) {
        if (last == null || begun == number) {
            begun++;
            // An Error must not leave an old value for the waiting callers.
            last = null;
            last = attempt();
        }
        return last;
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
